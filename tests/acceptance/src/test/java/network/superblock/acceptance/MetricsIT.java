package network.superblock.acceptance;

import static java.util.stream.Collectors.toSet;
import static network.superblock.acceptance.TestDevnet.clientAt;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import network.superblock.devnet.demo.Demo;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What running services tell of themselves: to Prometheus, against the handbook's tables. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class MetricsIT {

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(superblock_[a-z0-9_]+)` \\| [a-z]+ \\|([^|]*)\\|");
  private static final Pattern SAMPLE =
      Pattern.compile("(?m)^(superblock_[a-z0-9_]+)(?:\\{([^}]*)})? ");
  private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"");
  private static final Set<String> OF_ALL = Set.of("service", "replica", "le");

  private final TestDevnet network;

  MetricsIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void everyMetricIsDescribedWithItsLabels() throws IOException {
    var described = described();
    // By then every service has done its part of it.
    var xt = network.send(Demo.PINGPONG, network.newUser());
    assertThat(xt.end().status()).isEqualTo(FINALIZED);
    await()
        .atMost(TestDevnet.LIMIT)
        .until(() -> exported().containsKey("superblock_l1_finality_lag_seconds"));
    var exported = exported();
    assertThat(exported).hasSizeGreaterThan(40);
    assertThat(described).containsAllEntriesOf(exported);
  }

  @Test
  void healthSaysWhetherTheNetworkGetsOn() {
    var at = network.devnet().endpoints();
    await()
        .atMost(TestDevnet.LIMIT)
        .untilAsserted(() -> {
          assertThat(progressOf(at.slotService(), "slots")).isEqualTo("UP");
          assertThat(progressOf(at.slotService(), "rollups")).isEqualTo("UP");
          assertThat(progressOf(at.superblockService(), "l1Submission")).isEqualTo("UP");
        });
  }

  private static String progressOf(URI service, String part) {
    var health = clientAt(service).actuator().health("progress").components().get(part);
    return health == null ? "missing" : health.status();
  }

  private static Map<String, Set<String>> described() throws IOException {
    var rows = new TreeMap<String, Set<String>>();
    ROW.matcher(Files.readString(Path.of("../../docs/operators/monitoring.md")))
        .results()
        .forEach(row -> {
          var labels = row.group(2).replace("`", "").strip();
          rows.put(row.group(1), labels.isEmpty() ? Set.of() : Set.of(labels.split(" ")));
        });
    return rows;
  }

  private Map<String, Set<String>> exported() {
    var at = network.devnet().endpoints();
    var services = new ArrayList<>(at.sequencers().values());
    services.addAll(
        List.of(
            at.slotService(), at.xtQueueService(), at.blockStoreService(), at.superblockService()));
    var metrics = new TreeMap<String, Set<String>>();
    for (var service : services) {
      SAMPLE
          .matcher(new RunningService(service).prometheus())
          .results()
          .forEach(sample -> {
            var name = sample.group(1).replaceFirst("_(total|count|sum|max|bucket)$", "");
            var labels = LABEL.matcher(sample.group(2) == null ? "" : sample.group(2)).results();
            metrics
                .computeIfAbsent(name, _ -> new TreeSet<>())
                .addAll(
                    labels
                        .map(label -> label.group(1))
                        .filter(label -> !OF_ALL.contains(label))
                        .collect(toSet()));
          });
    }
    return metrics;
  }
}
