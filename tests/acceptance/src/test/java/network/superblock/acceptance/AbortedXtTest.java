package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.ChainId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Cross-chain transactions that must not commit. All are sent at once and share their slots. */
@Timeout(240)
@WholeNetwork
@TestInstance(Lifecycle.PER_CLASS)
class AbortedXtTest {

  private final TestDevnet network;
  private final Case bridge;
  private final Case unsent;
  private final Case unread;
  private final Case disordered;
  private final Case astray;

  AbortedXtTest(TestDevnet network) {
    this.network = network;
    // The queue does not simulate the xTs of these users, because each has had a commit.
    IntStream.rangeClosed(6, 9)
        .mapToObj(user -> network.send(Demo.PINGPONG, Accounts.user(user)))
        .toList()
        .forEach(sent -> network.queue().finalized(sent.request().id()));
    this.bridge = send(Demo.BRIDGE_NO_FUNDS, Accounts.user(5));
    this.unsent = send(Demo.RECEIVE_WITHOUT_SEND, Accounts.user(6));
    this.unread = send(Demo.UNREAD_WRITE, Accounts.user(7));
    this.disordered = send(Demo.OUT_OF_ORDER, Accounts.user(8));
    this.astray = send(Demo.NON_PARTICIPANT, Accounts.user(9));
  }

  /** What was sent, and what its user had before. */
  private record Case(SentXt xt, DevKey user, List<Number> before) {}

  private Case send(Demo demo, DevKey user) {
    var before = holdings(user);
    return new Case(network.send(demo, user), user, before);
  }

  @Test
  void aBridgeWithoutFundsAbortsOnBothChains() {
    var reason = assertLeftNoTrace(bridge);
    assertVotedDown(reason, A, "EXECUTION_FAILED");
    assertThat(reason.get("detail").asString()).contains("ERC20InsufficientBalance");
  }

  @Test
  void anXtThatWaitsForAMessageThatNobodySendsAborts() {
    assertVotedDown(assertRanAndLeftNoTrace(unsent), B, "MESSAGE_MISSING");
  }

  @Test
  void aWriteThatNobodyReadsAbortsAtTheVote() {
    assertMailboxesDiffer(assertRanAndLeftNoTrace(unread));
  }

  @Test
  void readsInAnotherOrderAbortAtTheVote() {
    assertMailboxesDiffer(assertRanAndLeftNoTrace(disordered));
  }

  @Test
  void aWriteToAChainThatTakesNoPartAbortsAtTheVote() {
    assertVotedDown(assertRanAndLeftNoTrace(astray), A, "WRITE_TO_NON_PARTICIPANT");
  }

  private JsonNode assertRanAndLeftNoTrace(Case sent) {
    assertThat(Queue.namesOf(sent.xt().end().name())).contains("STARTED");
    return assertLeftNoTrace(sent);
  }

  /** The reason that the user reads, of an xT that nothing is left of. */
  private JsonNode assertLeftNoTrace(Case sent) {
    var report = sent.xt().end().name();
    var end = sent.xt().demo().end().name();
    assertThat(report.get("status").asString()).as("%s", report).isEqualTo(end);
    assertThat(Queue.namesOf(report)).doesNotContain("COMMITTED").endsWith(end);
    for (var rollup : network.bothRollups()) {
      var transactions = sent.xt().transactionsOn(rollup.chain());
      assertThat(transactions).isNotEmpty();
      for (var transaction : transactions) {
        assertThat(rollup.receipt(transaction)).isEmpty();
      }
    }
    assertThat(holdings(sent.user())).isEqualTo(sent.before());
    return report.get("reason");
  }

  private static void assertVotedDown(JsonNode reason, ChainId by, String cause) {
    assertThat(reason.get("kind").asString()).as("%s", reason).isEqualTo("VOTED_DOWN");
    assertThat(reason.get("cause").asString()).as("%s", reason).isEqualTo(cause);
    assertThat(chainsIn(reason)).containsExactly(by.value());
  }

  private static void assertMailboxesDiffer(JsonNode reason) {
    assertThat(reason.get("kind").asString()).as("%s", reason).isEqualTo("MAILBOX_MISMATCH");
    assertThat(chainsIn(reason)).containsExactlyInAnyOrder(A.value(), B.value());
  }

  private static List<Long> chainsIn(JsonNode reason) {
    return reason.get("chains").valueStream().map(JsonNode::asLong).toList();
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
