package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.queue.StatusName.ABORTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.XtReport;
import network.superblock.bench.rollups.Fixtures;
import network.superblock.contracts.PingPongContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** Good, failing and conflicting xTs share bundles on a real network. */
@Timeout(240)
@WholeNetwork
class BundlesIT {

  private static final ChainId A = TestDevnet.A;
  private static final ChainId B = TestDevnet.B;
  private static final Address PING_PONG = RollupView.CONTRACTS.pingPong();
  private static final long GAS = 1_000_000;

  private final TestDevnet network;

  BundlesIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void eachXtEndsAsItWouldAlone() throws SQLException {
    // Only covered xTs of one wallet share a bundle.
    Reputations.grant(network, Stream.of(0, 1, 2).map(it -> Accounts.user(it).address()).toList());
    var demos = new Demos(network.devnet().endpoints().sequencers(), new SecureRandom());
    var numbered = create(demos, A, Fixtures.numberedPingCreation());
    var chainedOnA = create(demos, A, Fixtures.chainedPingCreation());
    var chainedOnB = create(demos, B, Fixtures.chainedPingCreation());
    var plain = pings(demos, Accounts.user(0), PING_PONG, PING_PONG, 12);
    var hot = pings(demos, Accounts.user(1), numbered, PING_PONG, 8);
    var chained = pings(demos, Accounts.user(2), chainedOnA, chainedOnB, 8);
    var failing = network.sign(Demo.BRIDGE_NO_FUNDS, Accounts.user(14));

    Stream.of(plain, List.of(failing), hot, chained).flatMap(List::stream).forEach(network::submit);

    network.waitFor(failing.id(), ABORTED);
    assertThat(finalized(plain)).anyMatch(BundlesIT::ranWithOthersAtFirst);
    var hotReports = finalized(hot);
    assertThat(
            hotReports.stream()
                .map(report ->
                    List.of(requireNonNull(report.slot()), requireNonNull(report.sequence())))
                .distinct())
        .as("the instances that have committed the hot xTs")
        .hasSizeLessThan(hot.size());
    assertThat(hotReports)
        .flatMap(report -> requireNonNull(report.timeline()))
        .map(EventReport::reason)
        .noneMatch(reason ->
            reason != null
                && Boolean.TRUE.equals(reason.blamed())
                && reason.cause() == VoteRefusal.Cause.STALE_PLAN);
    assertThat(finalized(chained)).hasSameSizeAs(chained);
  }

  /** On anvil the sequencers run the rounds. {@link PlanningNodeIT} does the same on geth. */
  @TestFactory
  List<DynamicTest> unusualLegsCommit() {
    return new UnusualLegs(network).allCommit();
  }

  private static boolean ranWithOthersAtFirst(XtReport report) {
    var bundles = requireNonNull(report.bundles());
    return !bundles.isEmpty() && !bundles.getFirst().ranWith().isEmpty();
  }

  private static Address create(Demos demos, ChainId chain, Bytes creation) {
    var receipt = Accounts.user(1).transact(demos.rollup(chain), Optional.empty(), creation, GAS);
    return receipt.created().orElseThrow();
  }

  private List<XtReport> finalized(List<XtRequest> xts) {
    var reports = xts.stream().map(xt -> network.finalized(xt.id())).toList();
    for (var rollup : network.bothRollups()) {
      assertThat(xts)
          .allMatch(xt -> rollup.receipt(xt.transactionsOn(rollup.chain()).getFirst()).isPresent());
    }
    return reports;
  }

  /** Signs xTs of one wallet with consecutive nonces. */
  private static List<XtRequest> pings(
      Demos demos, DevKey user, Address pinger, Address ponger, int count) {
    var ping = PingPongContract.ping(B, ponger, Hash32.ZERO, Bytes.EMPTY).input();
    var pong = PingPongContract.pong(A, pinger, Hash32.ZERO, Bytes.EMPTY).input();
    return IntStream.range(0, count)
        .mapToObj(i ->
            demos
                .newXt()
                .add(A, user.signingKey(), call(demos.rollup(A), user, i, pinger, ping))
                .add(B, user.signingKey(), call(demos.rollup(B), user, i, ponger, pong))
                .sign())
        .toList();
  }

  private static Transaction call(
      NodeClient rollup, DevKey user, int ahead, Address to, Bytes input) {
    var nonce = rollup.nextNonce(user.address()) + ahead;
    return DevKey.unsigned(nonce, Optional.of(to), input, GAS);
  }
}
