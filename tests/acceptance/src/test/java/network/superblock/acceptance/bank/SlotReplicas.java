package network.superblock.acceptance.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.TestDevnet;

/** Finds the slot-service that leads, and holds it before it writes a decision. */
final class SlotReplicas {

  static final String FIRST = "slot-service";
  static final String SECOND = "slot-service-second";

  private final Path data;
  private final Map<String, URI> replicas;
  private final String point;
  private String leader = FIRST;

  /**
   * Picks the replicas out of all services' own addresses, by their labels.
   *
   * @param preCommits whether a commit begins with a pre-commit, as it does with an OP Stack rollup
   */
  SlotReplicas(Path data, Map<String, URI> services, boolean preCommits) {
    this.point = preCommits ? "slot.decided.PreCommit" : "slot.decided.Decided";
    this.data = data;
    this.replicas = new TreeMap<>(services);
    replicas.keySet().retainAll(List.of(FIRST, SECOND));
  }

  /** Returns the label of the replica that was last seen to lead. */
  String leader() {
    return leader;
  }

  void assertOneLeads() {
    var leaders =
        replicas.entrySet().stream()
            .filter(it ->
                TestDevnet.clientAt(it.getValue()).slots().current().replica().equals("LEADING"))
            .toList();
    assertThat(leaders).as("leading slot-services").hasSize(1);
    leader = leaders.getFirst().getKey();
  }

  /** Returns when the leader has made its next decision. It writes that after {@link #release}. */
  void holdNextDecision() {
    try {
      for (var replica : replicas.keySet()) {
        var draft = Files.writeString(failpoint(replica, ".new"), "pause");
        Files.move(draft, failpoint(replica, ""), StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    leader =
        Await.within(TestDevnet.LIMIT)
            .alias("a decision")
            .pollInterval(Duration.ofMillis(5))
            .until(this::held, Optional::isPresent)
            .orElseThrow();
  }

  private Optional<String> held() {
    return replicas.keySet().stream()
        .filter(it -> Files.exists(failpoint(it, ".reached")))
        .findAny();
  }

  void release() {
    try {
      for (var replica : replicas.keySet()) {
        Files.deleteIfExists(failpoint(replica, ""));
        Files.deleteIfExists(failpoint(replica, ".reached"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path failpoint(String replica, String suffix) {
    return data.resolve("failpoints", replica, point + suffix);
  }
}
