package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.eventsOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import network.superblock.api.xt.XtReason;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

/** Cross-rollup transactions that must not commit. All are sent at once and share their slots. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
@TestInstance(Lifecycle.PER_CLASS)
class AbortedXtIT {

  private final TestDevnet network;
  private final Case bridge;
  private final Case unsent;
  private final Case unread;
  private final Case disordered;
  private final Case astray;

  AbortedXtIT(TestDevnet network) {
    this.network = network;
    var users = network.newUsers(5);
    // Unlike the first user, the others have reputation.
    users.stream()
        .skip(1)
        .map(user -> network.send(Demo.PINGPONG, user))
        .toList()
        .forEach(sent -> network.finalized(sent.request().id()));
    this.bridge = send(Demo.BRIDGE_NO_FUNDS, users.get(0));
    this.unsent = send(Demo.RECEIVE_WITHOUT_SEND, users.get(1));
    this.unread = send(Demo.UNREAD_WRITE, users.get(2));
    this.disordered = send(Demo.OUT_OF_ORDER, users.get(3));
    this.astray = send(Demo.NON_PARTICIPANT, users.get(4));
  }

  /** What was sent, and what its user had before. */
  private record Case(SentXt xt, DevKey user, List<Number> before) {}

  private Case send(Demo demo, DevKey user) {
    var before = holdings(user);
    return new Case(network.send(demo, user), user, before);
  }

  @Test
  void aBridgeWithoutFundsAbortsOnBothChains() {
    var reason = assertFailsSoloSimulation(bridge);
    assertVotedDown(reason, A, VoteRefusal.Cause.EXECUTION_FAILED);
    assertThat(reason.detail()).contains("ERC20InsufficientBalance");
  }

  @Test
  void anXtThatWaitsForAMessageThatNobodySendsAborts() {
    assertVotedDown(assertFailsSoloSimulation(unsent), B, VoteRefusal.Cause.MESSAGE_MISSING);
  }

  @Test
  void aWriteThatNobodyReadsAborts() {
    assertMailboxesDiffer(assertFailsSoloSimulation(unread));
  }

  @Test
  void readsInAnotherOrderAbort() {
    assertMailboxesDiffer(assertFailsSoloSimulation(disordered));
  }

  @Test
  void aWriteToAChainThatTakesNoPartAborts() {
    assertVotedDown(
        assertFailsSoloSimulation(astray), A, VoteRefusal.Cause.WRITE_TO_NON_PARTICIPANT);
  }

  @Test
  void anXtThatFailsOnlyInARealBlockAbortsAtTheVote() {
    var user = network.newUser();
    var before = holdings(user);
    var toItself = Optional.of(user.address());
    var payment = DevKey.unsigned(network.rollup(A).nextNonce(user), toItself, Bytes.EMPTY, 50_000);
    var failing =
        UnforeseenFailure.on(network, Rollup.number(1), network.rollup(B).nextNonce(user));
    var key = user.signingKey();
    var xt = network.demos().newXt().add(A, key, payment).add(B, key, failing).sign();

    var report = network.waitFor(network.submit(xt), StatusName.ABORTED);

    assertThat(eventsOf(report)).contains("STARTED").doesNotContain("COMMITTED");
    assertVotedDown(requireNonNull(report.reason()), B, VoteRefusal.Cause.EXECUTION_FAILED);
    assertThat(holdings(user)).isEqualTo(before);
  }

  /** Returns the reason of an xT that has held no rollup. */
  private XtReason assertFailsSoloSimulation(Case sent) {
    assertThat(eventsOf(sent.xt().end())).doesNotContain("STARTED");
    return assertLeftNoTrace(sent);
  }

  /** The reason that the user reads, of an xT that nothing is left of. */
  private XtReason assertLeftNoTrace(Case sent) {
    var report = sent.xt().end();
    var end = sent.xt().demo().end();
    assertThat(report.status()).as("%s", report).isEqualTo(end);
    assertThat(eventsOf(report)).doesNotContain("COMMITTED").endsWith(end.name());
    for (var rollup : network.bothRollups()) {
      var transactions = sent.xt().transactionsOn(rollup.chain());
      assertThat(transactions).isNotEmpty();
      for (var transaction : transactions) {
        assertThat(rollup.receipt(transaction)).isEmpty();
      }
    }
    assertThat(holdings(sent.user())).isEqualTo(sent.before());
    return requireNonNull(report.reason());
  }

  private static void assertVotedDown(XtReason reason, ChainId by, VoteRefusal.Cause cause) {
    assertThat(reason.kind()).as("%s", reason).isEqualTo(XtReason.Kind.VOTED_DOWN);
    assertThat(reason.cause()).as("%s", reason).isEqualTo(cause);
    assertThat(reason.chains()).containsExactly(by);
  }

  private static void assertMailboxesDiffer(XtReason reason) {
    assertThat(reason.kind()).as("%s", reason).isEqualTo(XtReason.Kind.MAILBOX_MISMATCH);
    assertThat(reason.chains()).containsExactlyInAnyOrder(A, B);
  }

  /** Tokens, ether and nonce on both chains: whatever an xT would change. */
  private List<Number> holdings(DevKey user) {
    return network.bothRollups().stream()
        .flatMap(rollup ->
            List.<Number>of(
                rollup.tokens(user.address(), rollup.adoptedHeight()),
                rollup.ether(user.address(), rollup.adoptedHeight()),
                rollup.minedNonce(user),
                rollup.nextNonce(user))
                .stream())
        .toList();
  }
}
