package network.superblock.sequencer.domain.opstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerState.BuildingFree;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.api.SequencerState.Waiting;
import network.superblock.sequencer.domain.client.BuiltBlock;
import org.junit.jupiter.api.Test;

/** op-node drops the accepted blocks 2 to 5, which hold "funds", "a b local", nothing and "c". */
class OpRewindTest {

  private final TestOpNode node = TestOpNode.sequencing();
  private final TestRollup rollup = node.rollup;
  private final BuiltBlock oldHead;

  OpRewindTest() {
    node.makeBlock();
    node.client.offer("funds");
    node.makeBlock();
    node.commit("a");
    node.commit("b");
    node.client.offer("local");
    node.makeBlock();
    node.makeBlock();
    node.commit("c");
    node.makeBlock();
    rollup.acceptAll();
    oldHead = node.client.head();
    node.client.offer("new");
  }

  private List<String> makeBlocks(int count) {
    return IntStream.range(0, count).mapToObj(_ -> node.makeBlock()).toList();
  }

  @Test
  void givesEachHeightItsOldTransactionsAndKeepsTheMempoolOutUntilThen() {
    node.rewindTo(1);

    assertThat(rollup.lastSent(RewindReport.class))
        .isEqualTo(new RewindReport(TestRollup.US, node.client.head().ref(), oldHead.ref().hash()));
    assertThat(rollup.status().state()).isEqualTo(new Waiting(WaitReason.RESTORING));
    assertThat(rollup.alarms)
        .containsExactly(
            new SequencerAlert.BlocksReplaced(oldHead.ref(), node.client.head().ref()));
    rollup.dropBlocks();
    assertThat(makeBlocks(5)).containsExactly("funds", "a b local", "", "c", "new");
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
    rollup.assertSentUpTo(6);
  }

  @Test
  void usesTheNextBlocksWhereTheHeightsAreGone() {
    node.client.lose(4);
    for (var i = 0; i < 6; i++) {
      node.makeBlockAlone("");
    }
    node.startJob();

    assertThat(rollup.lastSent(RewindReport.class).common().number().value()).isEqualTo(1);
    assertThat(makeBlocks(4)).containsExactly("funds", "a b local", "c", "new");
    rollup.assertSentUpTo(11);
  }

  @Test
  void readsABlockAgainThatTheClientCouldNotProveAndStillKnowsWhatItGivesUp() {
    node.client.provesRepeats = false;
    node.client.unrepeatable.add("a");
    node.rewindTo(2);

    assertThat(node.makeBlock()).isEqualTo("b local");
    assertThat(node.lastBlockSent().broken())
        .map(BrokenXt::xt)
        .containsExactly(TestRollup.xt("a").id());
    assertThat(makeBlocks(3)).containsExactly("", "c", "new");
    assertThat(rollup.blocksSent()).noneMatch(it -> it.evidence().lacksProofs());
    rollup.assertSentUpTo(6);
  }

  @Test
  void givesUpOnlyTheXtThatFails() {
    node.client.unrepeatable.add("a");
    node.rewindTo(2);

    assertThat(node.makeBlock()).isEqualTo("b local");
    assertThat(node.lastBlockSent().broken())
        .containsExactly(new BrokenXt(TestRollup.xt("a").id(), "a fails"));
    rollup.dropBlocks();
    assertThat(makeBlocks(3)).containsExactly("", "c", "new");
  }

  @Test
  void restoresNothingThatOpNodeBringsBackItself() {
    node.rewindTo(2);
    rollup.dropBlocks();
    node.choose(oldHead);
    node.startJob();

    assertThat(node.makeBlock()).isEqualTo("new");
    assertThat(
            rollup.blocksSent().stream()
                .filter(it -> it.ref().equals(oldHead.ref()))
                .map(L2Block::includedXts))
        .containsExactly(List.of(TestRollup.xt("c").id()), List.of(TestRollup.xt("c").id()));
  }

  @Test
  void keepsTheOrderThroughASecondRewind() {
    node.rewindTo(2);
    node.makeBlock();
    node.rewindTo(1);

    assertThat(makeBlocks(5)).containsExactly("funds", "a b local", "", "c", "new");
  }

  @Test
  void restoresAnXtThatCommitsAfterTheRewind() {
    rollup.start("d");
    node.rewindTo(4);
    rollup.commit("d");

    assertThat(makeBlocks(3)).containsExactly("c", "d", "new");
  }

  @Test
  void replaysTheBlocksBeforeAnXtThatCommitsAfterTheirRewind() {
    voteAfterBlocksWithoutXtsAndRewind();
    rollup.commit("d");

    assertThat(makeBlocks(4)).containsExactly("new", "open", "d", "later");
  }

  @Test
  void replaysThemAlsoIfOpNodeHasDerivedABlockMeanwhile() {
    voteAfterBlocksWithoutXtsAndRewind();
    node.makeBlockAlone("");
    node.startJob();
    rollup.commit("d");

    assertThat(makeBlocks(3)).containsExactly("new open", "d", "later");
  }

  @Test
  void replaysNothingBeforeALaterXtIfTheOpenVoteAborts() {
    voteAfterBlocksWithoutXtsAndRewind();
    rollup.abort("d");
    assertThat(makeBlocks(2)).containsExactly("new open later", "");

    node.commit("e");

    assertThat(node.makeBlock()).isEqualTo("e");
  }

  /** Votes on "d", which may depend on the blocks 6 and 7, and then loses these blocks. */
  private void voteAfterBlocksWithoutXtsAndRewind() {
    node.makeBlock();
    node.client.offer("open");
    node.makeBlock();
    rollup.acceptAll();
    rollup.start("d");
    node.rewindTo(5);
    node.client.offer("later");
  }

  @Test
  void findsARewindThatCameWhileNoProcessRan() {
    rollup.startSlot();
    rollup.forgetOwnTopics();
    rollup.restart();
    node.rewindTo(1);
    rollup.readTopics();

    assertThat(rollup.lastSent(RewindReport.class).dropped()).isEqualTo(oldHead.ref().hash());
    assertThat(makeBlocks(5)).containsExactly("funds", "a b local", "", "c", "new");
  }

  @Test
  void learnsWhatIsLostFromTheBlockStoreAfterARestart() {
    rewindAndRestart(2, node::makeBlock);

    assertThat(makeBlocks(3)).containsExactly("", "c", "new");
    assertThat(rollup.sent).filteredOn(RewindReport.class::isInstance).hasSize(1);
  }

  @Test
  void replaysTheBlocksWithoutXtsAlsoAfterARestart() {
    rewindAndRestart(1, () -> {});

    assertThat(makeBlocks(5)).containsExactly("funds", "a b local", "", "c", "new");
  }

  @Test
  void findsTheCommonBlockBelowThoseThatOpNodeHasDerivedBeforeARestart() {
    rewindAndRestart(
        1,
        () -> {
          for (var i = 0; i < 6; i++) {
            node.makeBlockAlone("");
          }
          var before = rollup.blocksSent().size();
          node.startJob();
          rollup.blocksSent().stream().skip(before).forEach(rollup::accept);
        });

    assertThat(makeBlocks(4)).containsExactly("funds", "a b local", "c", "new");
  }

  @Test
  void keepsAnXtsHeightIfTheLastProcessHasReplayedTheBlocksBeforeIt() {
    rewindAndRestart(1, () -> assertThat(node.makeBlock()).isEqualTo("funds"));

    assertThat(makeBlocks(4)).containsExactly("a b local", "", "c", "new");
  }

  private void rewindAndRestart(int common, Runnable beforeTheRestart) {
    rollup.startSlot();
    rollup.forgetOwnTopics();
    node.rewindTo(common);
    rollup.dropBlocks();
    beforeTheRestart.run();
    rollup.restart();
    node.startJob();
    rollup.readTopics();
  }

  @Test
  void repeatsAReportThatMayBeLostAndIgnoresOpeningsThatNameADroppedBlock() {
    node.rewindTo(4);
    node.makeBlock();
    var report = rollup.lastSent(RewindReport.class);
    var block = node.lastBlockSent();

    rollup.startSlot();
    rollup.startSlot();

    assertThat(rollup.sent).endsWith(report, block, report, block);
  }

  /** The store was away while an earlier process reported a rewind and sent other blocks. */
  @Test
  void reportsAnAcceptedBlockOfABranchThatItHasNeverFollowed() {
    node.rewindTo(4);
    var common = node.client.head().ref();
    node.makeBlock();
    var other = new BlockRef(oldHead.ref().number(), AbiWord.of(1));
    rollup.reject(node.lastBlockSent(), "height_taken");

    rollup.nameAsAccepted(other);
    rollup.startSlot();

    assertThat(rollup.lastSent(RewindReport.class))
        .returns(common, RewindReport::common)
        .returns(other.hash(), RewindReport::dropped);
  }

  @Test
  void reportsAnAcceptedBlockOfAnotherBranchAboveAllThatItHasSent() {
    node.rewindTo(4);
    var common = node.client.head().ref();
    node.makeBlock();
    rollup.reject(node.lastBlockSent(), "height_taken");
    node.makeBlock();
    var other = new BlockRef(oldHead.ref().number().next(), AbiWord.of(1));

    rollup.nameAsAccepted(other);
    rollup.startSlot();

    assertThat(rollup.lastSent(RewindReport.class))
        .isEqualTo(new RewindReport(TestRollup.US, common, other.hash()));
  }

  /** The store had dropped the old head before, so it took the report for a repetition. */
  @Test
  void reportsAnAcceptedBlockThatAnIgnoredReportHasLeftInTheStore() {
    var left = node.lastBlockSent().parent();
    node.rewindTo(2);
    var common = node.client.head().ref();
    node.makeBlock();
    rollup.reject(node.lastBlockSent(), "height_taken");
    node.makeBlock();

    rollup.nameAsAccepted(left);
    rollup.startSlot();

    assertThat(rollup.lastSent(RewindReport.class))
        .isEqualTo(new RewindReport(TestRollup.US, common, left.hash()));
  }

  @Test
  void repeatsALostReportAlthoughAnOlderVerdictAcceptsABlockThatCameBack() {
    node.makeBlock();
    var comesBack = node.client.head();
    node.makeBlock();
    var unjudged = rollup.blocksSent().reversed().stream().limit(2).toList().reversed();
    node.rewindTo(5);
    var report = rollup.lastSent(RewindReport.class);
    node.choose(comesBack);
    node.startJob();
    node.client.offer("other");
    node.makeBlock();

    unjudged.forEach(rollup::accept);
    rollup.reject(node.lastBlockSent(), "height_taken");
    var before = rollup.sent.size();
    rollup.startSlot();

    assertThat(rollup.sent.stream().skip(before)).startsWith(report);
    var blocks = rollup.blocksSent().size();
    rollup.dropBlocks();
    assertThat(rollup.blocksSent().stream().skip(blocks))
        .map(L2Block::ref)
        .containsExactly(comesBack.ref(), node.client.head().ref());
  }

  @Test
  void repeatsNoReportThatTheBlockStoreHasApplied() {
    var again = deriveAgain();
    rollup.dropBlocks();
    rollup.accept(again.getFirst());

    rollup.startSlot();
    rollup.startSlot();

    assertThat(rollup.sent).endsWith(again.get(1));
    assertThat(rollup.sent).filteredOn(RewindReport.class::isInstance).hasSize(1);
  }

  @Test
  void takesTheVerdictsOnBlocksThatALateRewoundHasTakenBack() {
    var again = deriveAgainAheadOfTheVerdicts();
    var before = rollup.blocksSent().size();

    again.forEach(rollup::accept);
    rollup.releaseClient();
    node.makeBlock();

    assertThat(rollup.blocksSent().stream().skip(before))
        .map(L2Block::parent)
        .containsExactly(oldHead.ref());
  }

  @Test
  void reportsTheLossOfBlocksThatALateRewoundHasTakenBack() {
    deriveAgainAheadOfTheVerdicts();

    node.rewindTo(3);

    assertThat(rollup.lastSent(RewindReport.class))
        .isEqualTo(new RewindReport(TestRollup.US, node.client.head().ref(), oldHead.ref().hash()));
  }

  @Test
  void takesNoAcceptedBlockFromAnOpeningThatIsOlderThanARewind() {
    var again = deriveAgain();
    rollup.dropBlocks();

    rollup.startSlotBeforeRewind(oldHead.ref());
    var before = rollup.blocksSent().size();
    rollup.startSlot();

    assertThat(rollup.blocksSent().stream().skip(before)).containsExactly(again.getFirst());
  }

  /** op-node drops the blocks 3 to 5 and brings them back. Returns them as they are sent again. */
  private List<L2Block> deriveAgain() {
    var before = rollup.blocksSent().size();
    node.rewindTo(2);
    node.choose(oldHead);
    node.startJob();
    var again = rollup.blocksSent().stream().skip(before).toList();
    assertThat(again).map(it -> it.number().value()).containsExactly(3L, 4L, 5L);
    return again;
  }

  /** An opening still names block 5, and only then does the block store apply the report. */
  private List<L2Block> deriveAgainAheadOfTheVerdicts() {
    var again = deriveAgain();
    rollup.startSlot();
    rollup.holdClient();
    rollup.dropBlocks();
    return again;
  }

  @Test
  void letsTheMempoolInAfterMaxRestore() {
    rollup.startSlot();
    rollup.forgetOwnTopics();
    node.rewindTo(4);
    rollup.dropBlocks();
    rollup.loseStore();
    rollup.restart();
    node.startJob();
    rollup.readTopics();
    assertThat(node.makeBlock()).isEmpty();

    rollup.advance(OpRules.DEFAULT.maxRestore());

    assertThat(node.makeBlock()).isEqualTo("new");
    assertThat(node.lastBlockSent().broken())
        .extracting(BrokenXt::xt)
        .containsExactly(TestRollup.xt("c").id());
  }

  @Test
  void makesAnEmptyBlockIfRestoringTakesTooLong() {
    rollup.holdClient();
    node.rewindTo(4);
    assertThat(node.ask()).isEmpty();

    rollup.advance(Duration.ofSeconds(2));
    rollup.releaseClient();

    assertThat(node.adopt()).isEmpty();
    assertThat(node.makeBlock()).isEqualTo("c");
  }
}
