package network.superblock.sequencer.domain.opstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.sequencer.domain.TestClient;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.chain.DependencyGraph;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import org.junit.jupiter.api.Test;

/** An OP rollup with a max-block-delay goes on while its vote on the xT "a" has no response. */
class OpDoubtTest {

  private final TestOpNode node = TestOpNode.withLimit();
  private final TestRollup rollup = node.rollup;

  /** Votes, and returns the content of the block that follows the hold. */
  private String enterDoubt() {
    node.client.contracts.putAll(Map.of("a", "pool", "swap", "pool"));
    rollup.start("a");
    node.ask();
    rollup.advance(Duration.ofSeconds(3));
    return node.adopt();
  }

  @Test
  void holdsOnlyOneBlockAndOnlyForMaxBlockDelay() {
    rollup.start("a");
    node.ask();

    rollup.advance(Duration.ofMillis(2_999));
    assertThat(node.response()).isEmpty();
    rollup.advance(Duration.ofMillis(1));
    node.adopt();
    node.makeBlock();

    assertThat(rollup.blocksSent()).isEmpty();
    rollup.abort("a");
    rollup.assertSentUpTo(2);
  }

  @Test
  void aVoteInDoubtLeavesOnlyTheDepositsAndThenALowGasMempoolSection() {
    rollup.start("a");
    node.client.offer("local");
    rollup.holdClient();
    node.ask();
    rollup.advance(Duration.ofMillis(2_500));
    assertThat(node.runUntilTheMempoolSection().isLowGas()).isFalse();

    rollup.advance(Pool.TIMEOUT);
    assertThat(node.adopt()).isEmpty();

    node.ask();
    assertThat(node.runUntilTheMempoolSection().isLowGas()).isTrue();
    rollup.releaseClient();
    assertThat(node.adopt()).isEqualTo("local");
  }

  @Test
  void theNoteStaysOpenWhileAVoteIsInDoubt() {
    rollup.start("a");
    node.ask();
    rollup.advance(Duration.ofSeconds(3));
    node.adopt();
    assertThat(rollup.note.isOpen()).isTrue();

    rollup.abort("a");

    assertThat(rollup.note.isOpen()).isFalse();
  }

  @Test
  void aPauseOfTheProcessDoesNotUseUpMaxBlockDelay() {
    rollup.start("a");
    node.ask();

    rollup.now = rollup.now.plus(Duration.ofHours(1));
    rollup.on(new SequencerInput.Ticked());
    rollup.commit("a");

    assertThat(node.adopt()).isEqualTo("a");
  }

  @Test
  void aStoppingProcessLeavesAVoteWithoutAResponseToTheNextOne() {
    rollup.start("a");
    rollup.on(new SequencerInput.Stopping());
    node.ask();

    rollup.advance(Duration.ofHours(1));

    assertThat(node.response()).isEmpty();
    assertThat(rollup.note.isOpen()).isTrue();
  }

  @Test
  void minesIndependentTransactionsAndRestoresTheXtAheadOfTheOthers() {
    node.client.offer("swap");
    node.client.offer("other");
    node.commit("earlier");

    assertThat(enterDoubt()).isEqualTo("earlier other");
    node.makeBlock();
    node.client.offer("third");
    assertThat(node.makeBlock()).isEqualTo("third");
    assertThat(rollup.status().waiting())
        .extracting(WaitingTransaction::account)
        .containsExactly(TestClient.addressOf("pool"));

    rollup.commit("a");
    assertThat(node.makeBlock()).isEqualTo("a");
    assertThat(node.makeBlock()).isEqualTo("swap");
    rollup.assertSentUpTo(5);
  }

  @Test
  void letsWaitingTransactionsInAfterAnAbort() {
    node.client.offer("swap");
    assertThat(enterDoubt()).isEmpty();

    rollup.abort("a");

    assertThat(node.makeBlock()).isEqualTo("swap");
    assertThat(rollup.status().waiting()).isEmpty();
  }

  @Test
  void dropsAMempoolSectionThatChangesTheXtButNeverTwiceInARow() {
    node.client.repeats = (_, before) -> !before.contains("hidden");
    node.client.offer("hidden");

    assertThat(enterDoubt()).isEmpty();
    assertThat(node.makeBlock()).isEqualTo("hidden");
  }

  @Test
  void endsWhenTheXtChangesByItselfAndGivesItUpAfterTheDecision() {
    node.client.repeats = (number, _) -> number.value() == 1;
    node.client.offer("swap");
    enterDoubt();
    assertThat(node.makeBlock()).isEmpty();
    assertThat(node.makeBlock()).isEqualTo("swap");

    rollup.commit("a");
    node.makeBlock();

    assertThat(node.lastBlockSent().broken())
        .containsExactly(new BrokenXt(TestRollup.xt("a").id(), "a fails"));
    assertThat(node.ask()).containsInstanceOf(PayloadResponse.ClientsOwn.class);
  }

  @Test
  void endsAfterMaxDoubtAndStillRestoresTheXt() {
    node.client.offer("swap");
    enterDoubt();
    for (var i = 0; i < 61; i++) {
      assertThat(node.makeBlock()).isEmpty();
    }
    assertThat(node.makeBlock()).isEqualTo("swap");

    rollup.commit("a");
    assertThat(node.makeBlock()).isEqualTo("a");
  }

  @Test
  void followsDependenciesThroughSendersAndWrites() {
    var xt = List.of(footprint("leg", "alice", "price", "log"));
    var pool =
        List.of(
            footprint("readsPrice", "bob", "price", "own"),
            footprint("setsPrice", "carol", "own", "price"),
            footprint("carolAgain", "carol", "own", "stock"),
            footprint("readsStock", "dave", "stock", "other"),
            footprint("aliceAgain", "alice", "own", "mine"),
            footprint("writesLog", "erin", "own", "log"));

    assertThat(DependencyGraph.dependents(xt, pool).sequencedKeySet())
        .containsExactlyElementsOf(
            pool.subList(1, 5).stream().map(Footprint::transaction).toList());
  }

  private static Footprint footprint(String name, String sender, String reads, String writes) {
    return new Footprint(
        TestClient.addressOf(name).bytes(),
        TestClient.addressOf(sender),
        Optional.empty(),
        keyOf(reads),
        keyOf(writes));
  }

  private static Set<Footprint.Key> keyOf(String contract) {
    return Set.of(new Footprint.Key(TestClient.addressOf(contract), Optional.of(Hash32.ZERO)));
  }
}
