package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.Address;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.simulator.ethereum.ExecutionTime;
import network.superblock.simulator.ethereum.Transaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Honest wallets keep their share of the rollups. See docs/policy/reputation.md, "Reputation". */
@Tag("acceptance")
class HostileSignersIT {

  private static final double SHARE = 0.7;
  private static final int ATTACK_SECONDS = 36;
  private static final Map<Integer, Double> UNDISTURBED = new ConcurrentHashMap<>();

  @Test
  void failingKeysDoNotTakeTheMomentsBetweenAWalletsXts() {
    newKeysWhoseXtsPassTheSimulationAndThenFailTakeOnlyTheirShare(1, XtKind.FAILING_IN_BLOCK);
  }

  @ParameterizedTest(name = "{0} wallets against {1}")
  @CsvSource({"1, DEADLOCK", "6, NEVER_SENT", "6, FAILING_IN_BLOCK"})
  void newKeysWhoseXtsPassTheSimulationAndThenFailTakeOnlyTheirShare(int wallets, XtKind kind) {
    var network = new Network(wallets);

    network.load.withBlindPlanner().offering(kind, 10);

    assertThat(network.honestCommits()).isGreaterThanOrEqualTo(SHARE * undisturbed(wallets));
    // A failure behind a draft blames nobody.
    assertThat(network.load.decisions())
        .anyMatch(end ->
            end.decision() instanceof Decision.Abort(Decision.AbortReason.VotedDown _, _)
                && !network.honest.containsAll(end.xts()));
  }

  @Test
  void keysThatPayForOneCommitAndThenFailStayInTheLowPriorityLane() {
    var network = new Network(6);

    for (var key = 0; key < 100; key++) {
      var wallet = Transaction.account(5_000 + key);
      network.at(
          -ATTACK_SECONDS,
          () -> network.send(XtKind.NO_MESSAGES, wallet, 0, () -> network.failLater(wallet)));
    }

    assertThat(network.honestCommits()).isGreaterThanOrEqualTo(SHARE * undisturbed(6));
    assertThat(network.load.decisions()).anyMatch(HostileSignersIT::isGriefed);
  }

  @Test
  void aKeyWithMuchReputationTakesOnlyItsShareToo() {
    var network = new Network(6);
    var wallet = Transaction.account(5_000);
    var commits = 12;
    network.at(-ATTACK_SECONDS - 9, () -> network.payAndThenFail(wallet, 0, commits));

    assertThat(network.honestCommits()).isGreaterThanOrEqualTo(SHARE * undisturbed(6));
    assertThat(network.load.decisions()).anyMatch(HostileSignersIT::isGriefed);
  }

  @Test
  void xtsThatFailTheSimulationNeverStartAndANewWalletCommitsAtOnce() {
    var network = new Network(6);
    var world = network.load.world();

    network.load.offering(XtKind.DEADLOCK, 10);
    var committedAt = new ArrayList<Instant>();
    Runnable note = () -> committedAt.add(world.stage().clock().now());
    network.at(-10, () -> network.send(XtKind.PING_PONG, Transaction.account(999), 0, note));

    assertThat(network.honestCommits()).isGreaterThanOrEqualTo(SHARE * undisturbed(6));
    assertThat(network.load.decisions()).noneMatch(HostileSignersIT::isGriefed);
    assertThat(committedAt.getFirst()).isBefore(world.endOfFaults().minusSeconds(10 - 2));
  }

  private static boolean isGriefed(SlotRecord.Decided end) {
    return end.decision() instanceof Decision.Abort abort
        && (abort.isCausedByAnXt() || abort.isForStalePlan())
        && (!end.defersXts() || !abort.blamed().isEmpty());
  }

  private static double undisturbed(int wallets) {
    return UNDISTURBED.computeIfAbsent(wallets, _ -> new Network(wallets).honestCommits());
  }

  /** Honest wallets that each send the next xT when the last one has committed. */
  private static final class Network {

    final Load load = new Load(1, new ExecutionTime(20, 4), new ExecutionTime(20, 4), 10);
    private final World world = load.world();
    private final Map<XtId, Runnable> onCommit = new HashMap<>();
    private final Set<XtId> honest = new HashSet<>();
    private int failing;

    Network(int wallets) {
      // A user learns of a commit, signs and submits while the rollups stand idle.
      world.onCommit(xts ->
          xts.stream()
              .map(onCommit::remove)
              .filter(Objects::nonNull)
              .forEach(next -> world.stage().clock().after(50, next)));
      for (var i = 1; i <= wallets; i++) {
        var wallet = Transaction.account(i);
        at(-ATTACK_SECONDS - 9, () -> keepSending(wallet, 0));
      }
    }

    /** Runs the network, and returns the honest commits in the time that {@link Load} measures. */
    double honestCommits() {
      load.run();
      var commits = load.decisions().stream().filter(end -> end.decision().isCommit());
      var count = commits.flatMap(end -> end.xts().stream()).filter(honest::contains).count();
      assertThat(count).isPositive();
      return (double) count;
    }

    void at(int secondsFromTheEnd, Runnable action) {
      world.stage().clock().at(world.endOfFaults().plusSeconds(secondsFromTheEnd), action);
    }

    XtId send(XtKind kind, Address wallet, long nonce, Runnable afterCommit) {
      var xt = world.users().request(kind, List.of(A, B), wallet, nonce);
      onCommit.put(xt.id(), afterCommit);
      var left = Duration.between(world.stage().clock().now(), world.endOfFaults());
      world.users().submit(xt, left.plusSeconds(12));
      return xt.id();
    }

    /** The key sends a failing xT at a moment of its own, so that each could make a bundle fail. */
    void failLater(Address wallet) {
      var delay = ++failing * 240;
      world.stage().clock().after(delay, () -> send(XtKind.FAILING_IN_BLOCK, wallet, 1, () -> {}));
    }

    /** The key pays for so many commits, and then sends a failing xT every second. */
    void payAndThenFail(Address wallet, long nonce, int commits) {
      if (nonce < commits) {
        send(XtKind.PING_PONG, wallet, nonce, () -> payAndThenFail(wallet, nonce + 1, commits));
      } else if (!world.isCalm()) {
        send(XtKind.FAILING_IN_BLOCK, wallet, nonce, () -> {});
        world.stage().clock().after(1_000, () -> payAndThenFail(wallet, nonce, commits));
      }
    }

    private void keepSending(Address wallet, long nonce) {
      if (!world.isCalm()) {
        honest.add(send(XtKind.PING_PONG, wallet, nonce, () -> keepSending(wallet, nonce + 1)));
      }
    }
  }
}
