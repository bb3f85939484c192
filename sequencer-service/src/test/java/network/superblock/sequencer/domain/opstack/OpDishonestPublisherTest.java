package network.superblock.sequencer.domain.opstack;

import static network.superblock.sequencer.domain.TestRollup.US;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerAlert.HeadRefused;
import network.superblock.sequencer.domain.api.SequencerInput;
import org.junit.jupiter.api.Test;

/** The publisher's word alone does not keep the mempool out of an OP rollup's blocks. */
class OpDishonestPublisherTest {

  private static final Duration MAX_RESTORE = Duration.ofSeconds(20);

  private final TestOpNode node =
      new TestOpNode(new OpRules(Duration.ofHours(1), MAX_RESTORE, Duration.ZERO));
  private final TestRollup rollup = node.rollup;

  OpDishonestPublisherTest() {
    node.startJob();
    node.makeBlock();
    rollup.acceptAll();
  }

  @Test
  void anAnchorAboveTheHeadIsRefused() {
    var anchor = invented(1L << 40);

    rollup.nameAsAccepted(anchor);
    rollup.startSlot();

    assertThat(rollup.alarms)
        .containsExactly(new HeadRefused(anchor, "the rollup's chain has not reached it"));
    assertServesUsers();
    rollup.assertSentUpTo(2);
  }

  @Test
  void anAnchorInsteadOfABlockThatIsWithheldIsRefused() {
    withholdBlocks();
    var anchor = invented(4);

    rollup.nameAsAccepted(anchor);
    rollup.startSlot();

    assertThat(rollup.alarms)
        .endsWith(new HeadRefused(anchor, "the rollup has another block of that height"));
    assertServesUsers();
  }

  @Test
  void anAnchorOnTheRollupsChainCounts() {
    withholdBlocks();

    rollup.anchorAtHead();
    rollup.startSlot();

    assertServesUsers();
    assertThat(rollup.blocksSent()).map(it -> it.number().value()).containsExactly(1L, 2L, 6L);
  }

  @Test
  void aNewProcessReportsAHeadThatNobodyHandsOut() {
    var head = invented(1L << 40);
    rollup.nameAsAccepted(head);
    rollup.startSlot();
    rollup.alarms.clear();

    rollup.restart();
    rollup.readTopics();
    node.startJob();
    makeBlocksFor(MAX_RESTORE);

    assertThat(rollup.alarms)
        .containsExactly(new HeadRefused(head, "the block store does not return it"));
    assertServesUsers();
  }

  @Test
  void aSentBlockThatIsCalledBlock0StopsNothing() {
    rollup.nameAsAccepted(new BlockRef(new BlockNumber(0), node.lastBlockSent().hash()));
    rollup.startSlot();

    rollup.restart();
    rollup.hideVerdicts();
    rollup.readTopics();
    node.startJob();
    makeBlocksFor(MAX_RESTORE);

    assertServesUsers();
  }

  @Test
  void aProcessThatHasRunForLongTakesNoListOfLostXts() {
    makeBlocksFor(MAX_RESTORE);
    rollup.acceptAll();
    var own = node.client.head().ref();
    var lost = new LostBundle(invented(1), List.of(TestRollup.xt("x").id()));
    var instance = new InstanceId(new Slot(1), new SequenceNumber(0));
    var head = new ChainHead(own.number(), own.hash(), Instant.EPOCH, MailboxRoots.EMPTY);

    rollup.on(
        new SequencerInput.VerdictRead(
            new BlockVerdict.Rewound(
                US, head, 1, new TreeMap<>(Map.of(instance, lost)), new TreeSet<>())));

    assertServesUsers();
  }

  /** Each of these xTs would take a block of its own, without the mempool. */
  @Test
  void votesThatThePublisherHasSavedUpCommitNothing() {
    makeBlocksFor(MAX_RESTORE);
    var saved = List.of("x", "y", "z");
    for (var xt : saved) {
      rollup.start(xt);
      rollup.startSlot();
    }
    node.makeBlock();
    node.client.offer("payment");

    var blocks = new ArrayList<String>();
    for (var xt : saved) {
      rollup.commit(xt);
      blocks.add(node.makeBlock());
    }

    assertThat(blocks).containsExactly("payment", "", "");
    assertThat(rollup.alarms).hasSize(3).hasOnlyElementsOfType(SequencerAlert.CommitRefused.class);
  }

  @Test
  void suchAProcessStillRestoresWhatItHasSeenGo() {
    makeBlocksFor(MAX_RESTORE);
    var common = node.client.head().ref().number().value();
    node.commit("x");
    node.makeBlock();
    rollup.acceptAll();

    node.rewindTo(common);
    rollup.dropBlocks();

    assertThat(node.makeBlock()).isEqualTo("x");
  }

  @Test
  void hiddenHistoryMakesNoCountOfRewindsRepeat() {
    node.rewindTo(0);
    node.makeBlock();
    rollup.nameAsAccepted(node.lastBlockSent().parent());
    rollup.startSlot();

    rollup.restart();
    rollup.forgetOwnTopics();
    node.rewindTo(0);
    rollup.readTopics();
    node.makeBlock();

    assertThat(rollup.blocksSent()).map(it -> it.head().rewinds()).containsExactly(0L, 1L, 2L);
  }

  @Test
  void theHighestCountOfRewindsFromAStolenKeyStopsNothing() {
    rollup.restart();
    var forged = node.lastBlockSent().withRewinds(Long.MAX_VALUE);
    rollup.on(new SequencerInput.OwnRecordRead(new Term(1), forged));
    rollup.readTopics();
    node.startJob();

    node.rewindTo(0);

    assertServesUsers();
    rollup.assertSentUpTo(1);
  }

  /** Block 2 is sent and rejected, so the blocks 3 to 5 stay with the rollup. */
  private void withholdBlocks() {
    node.makeBlock();
    rollup.reject(node.lastBlockSent(), "missing_xt");
    makeBlocksFor(Duration.ofSeconds(4));
  }

  private void makeBlocksFor(Duration time) {
    var end = rollup.now.plus(time);
    while (!rollup.now.isAfter(end)) {
      node.makeBlock();
    }
  }

  private void assertServesUsers() {
    node.client.offer("payment");
    assertThat(node.makeBlock()).isEqualTo("payment");
  }

  private static BlockRef invented(long number) {
    return new BlockRef(new BlockNumber(number), AbiWord.of(1));
  }
}
