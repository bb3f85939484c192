package network.superblock.sequencer.domain.opstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerState;
import org.junit.jupiter.api.Test;

/** No restart breaks the xT "a", whose leg succeeds only in the block of its vote. */
class OpRestartTest {

  private static final Duration LONG = Duration.ofHours(1);

  private final TestOpNode node = TestOpNode.sequencing();
  private final TestRollup rollup = node.rollup;

  OpRestartTest() {
    node.client.unrepeatable.add("a");
    node.makeBlock();
    node.client.offer("local");
  }

  private void restart() {
    rollup.restart();
    node.startJob();
  }

  private void assertNoBlockComes() {
    assertThat(node.ask()).isEmpty();
    rollup.advance(LONG);
    assertThat(node.response()).isEmpty();
    assertThat(rollup.status().outOfSync()).contains(OpBlocks.WITHHOLDING);
  }

  @Test
  void anOpenNoteHoldsTheBlockUntilTheLogIsReadHoweverLongThatTakes() {
    node.commit("a");
    restart();
    assertNoBlockComes();

    rollup.readTopics();

    assertThat(node.adopt()).isEqualTo("a");
    assertThat(rollup.alarms)
        .containsExactly(new SequencerAlert.BlockLate(new BlockNumber(2), OpBlocks.WITHHOLDING));
    node.makeBlock();
    assertThat(rollup.note.isOpen()).isFalse();
  }

  @Test
  void theVoteOfAnEarlierProcessHoldsTheBlockUntilItsResponse() {
    rollup.start("a");
    restart();
    rollup.readTopics();
    assertNoBlockComes();

    rollup.commit("a");

    assertThat(node.adopt()).isEqualTo("a");
  }

  @Test
  void aCandidateThatMustBeFetchedHoldsTheBlockToo() {
    rollup.acceptAll();
    rollup.startSlot();
    node.commit("a");
    rollup.forgetOwnTopics();
    rollup.loseStore();
    restart();
    rollup.readTopics();
    assertNoBlockComes();

    rollup.findStore();

    assertThat(node.adopt()).isEqualTo("a");
  }

  @Test
  void aClosedNoteLetsBlocksGoOnAtOnceAndOverFurtherRestarts() {
    node.commit("a");
    node.makeBlock();
    for (var payment : List.of("first", "second")) {
      restart();
      node.client.offer(payment);
      assertThat(node.makeBlock()).isEqualTo(payment);
    }
  }

  @Test
  void aClosedNoteForTheGenesisBlockKeepsBlock1FromBeingLate() {
    var fresh = new TestOpNode(OpRules.DEFAULT);
    fresh.rollup.restart();
    fresh.startJob();

    fresh.makeBlock();
    fresh.makeBlock();

    assertThat(fresh.rollup.alarms).isEmpty();
  }

  @Test
  void aClosedNoteShowsThatNobodyHasVotedInARunningInstance() {
    rollup.restart();
    rollup.start("a");
    node.startJob();
    rollup.readTopics();

    assertThat(node.makeBlock()).isEqualTo("local");
  }

  @Test
  void aLostNoteCountsAsOpenButAJobWithoutTheMempoolPasses() {
    rollup.loseFile();
    restart();
    assertNoBlockComes();

    node.startJob(true);
    node.makeBlock();

    assertNoBlockComes();
  }

  @Test
  void aClosedNoteDoesNotCoverARewindWhileNoProcessRan() {
    node.commit("a");
    node.makeBlock();
    rollup.restart();

    node.rewindTo(1);

    assertNoBlockComes();
  }

  @Test
  void aClosedNoteDoesNotCoverTheBlockOfAnotherMember() {
    node.makeBlockAlone("");
    restart();

    assertNoBlockComes();
  }

  @Test
  void aProcessThatLeadsAgainFirstReadsItsClaimBack() {
    rollup.losesClaims = true;
    node.makeBlockAlone("");
    node.startJob();
    assertNoBlockComes();

    rollup.losesClaims = false;
    rollup.startSlot();

    assertThat(node.adopt()).isEqualTo("local");
  }

  /** The last leader may hold a closed note for its block, and for a next one that equals ours. */
  @Test
  void noProcessVotesOnTheBlockOfAnotherMemberNorOnTheNext() {
    node.makeBlockAlone("");
    node.startJob();
    node.waitUntilBefore(400);
    rollup.start("a");
    node.makeBlock();
    assertThat(node.votes()).isEmpty();
    assertThat(rollup.note.isOpen()).isTrue();

    node.makeBlock();

    assertThat(node.votes())
        .singleElement()
        .extracting(Vote::ballot)
        .isInstanceOf(Ballot.Commit.class);
  }

  /** The lead has moved while this process started, and the new leader may not read its claim. */
  @Test
  void aClosedNoteAllowsNoVoteAfterTheClaimOfAnotherMember() {
    restart();
    rollup.claimByAnother();
    rollup.readTopics();

    rollup.start("a");

    assertThat(rollup.status().state()).isInstanceOf(SequencerState.BuildingLocked.class);
    assertThat(node.votes()).isEmpty();
    assertThat(node.makeBlock()).isEqualTo("local");
  }

  @Test
  void aClosedNoteDoesNotCoverABlockThatOpNodeDerives() {
    rollup.restart();
    node.startJob(true);
    node.makeBlock();

    assertNoBlockComes();
  }

  @Test
  void anOpNodeThatKeepsCrashingGetsTheBlockOfTheVoteEachTime() {
    node.commit("a");
    for (var crash = 0; crash < 5; crash++) {
      node.origin = "origin " + crash;
      node.startJob();
      node.ask();
    }

    assertThat(node.adopt()).isEqualTo("a local");
  }
}
