package network.superblock.sequencer.domain.opstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.superblock.ethereum.BlockNumber;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerInput.LeavingChanged;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingFree;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.api.SequencerState.Waiting;
import network.superblock.sequencer.domain.client.CommandResponse;
import org.junit.jupiter.api.Test;

/** An OP rollup's sequencer between op-node's calls: votes, holds, restarts and leaving. */
class OpSequencerTest {

  private final TestOpNode node = TestOpNode.sequencing();
  private final TestRollup rollup = node.rollup;

  @Test
  void givesOpNodeTheClientsOwnBlockWithoutATop() {
    node.client.offer("local");

    assertThat(node.ask()).containsInstanceOf(PayloadResponse.ClientsOwn.class);
    assertThat(rollup.blocksSent()).isEmpty();
    assertThat(node.adopt()).isEqualTo("local");
    rollup.assertSentUpTo(1);
  }

  @Test
  void sendsTheBlockWithTheDraftOnlyAfterOpNodeHasChosenIt() {
    node.commit("a");
    node.commit("b");
    node.client.offer("local");

    node.ask();
    assertThat(rollup.blocksSent()).isEmpty();

    assertThat(node.adopt()).isEqualTo("a b local");
    assertThat(node.lastBlockSent().includedXts())
        .containsExactly(TestRollup.xt("a").id(), TestRollup.xt("b").id());
    assertThat(rollup.alarms).isEmpty();
  }

  @Test
  void withdrawsBeforeOpNodeAsksAndVotesAgainOnTheNextBlock() {
    rollup.start("a");
    node.client.offer("a");
    node.waitUntilBefore(250);
    rollup.release();

    assertThat(node.makeBlock()).isEmpty();
    assertThat(node.votes()).hasSize(2);
    rollup.commit("a");
    assertThat(node.ask()).containsInstanceOf(PayloadResponse.Block.class);
  }

  @Test
  void holdsTheBlockForADecisionAndStillGivesItAMempoolSection() {
    rollup.start("a");
    node.client.offer("local");

    assertThat(node.ask()).isEmpty();
    rollup.advance(Duration.ofSeconds(2));
    assertThat(node.response()).isEmpty();
    rollup.commit("a");

    assertThat(node.adopt()).isEqualTo("a local");
  }

  @Test
  void holdsWithoutLimitAlsoWhenOpNodeAsksAgain() {
    rollup.start("a");
    node.ask();
    rollup.advance(Duration.ofMinutes(5));
    node.startJob();

    assertThat(node.ask()).isEmpty();
    assertThat(rollup.payloads.values()).containsExactly(new PayloadResponse.UnknownPayload());
    rollup.commit("a");
    assertThat(node.adopt()).isEqualTo("a");
  }

  @Test
  void aHeldBlockRaisesAnAlarmAndSaysWhatItWaitsFor() {
    rollup.start("a");
    node.ask();
    assertThat(rollup.status().outOfSync()).isEmpty();

    rollup.advance(Duration.ofMinutes(1));

    var why = rollup.status().outOfSync().orElseThrow();
    assertThat(why).contains(TestRollup.xt("a").id().toString(), "Kafka", "mode off --force");
    assertThat(rollup.status().holdsBlock()).isTrue();
    assertThat(rollup.alarms)
        .containsExactly(new SequencerAlert.BlockLate(new BlockNumber(1), why));
  }

  @Test
  void pausesVotesLongerAfterEachLongHoldUntilAVoteHoldsNoBlock() {
    assertAHoldPausesVotesFor(2, "a");
    assertAHoldPausesVotesFor(4, "b");
    assertAHoldPausesVotesFor(8, "c");

    node.commit("d");
    node.makeBlock();

    assertAHoldPausesVotesFor(2, "e");
  }

  private void assertAHoldPausesVotesFor(int seconds, String xt) {
    rollup.start(xt);
    node.ask();
    rollup.advance(Duration.ofMillis(600));
    rollup.abort(xt);
    node.adopt();
    rollup.advance(Duration.ofSeconds(seconds).minusMillis(1));
    assertThat(rollup.status().state()).isEqualTo(new Waiting(WaitReason.PAUSED));
    rollup.advance(Duration.ofMillis(1));
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
    for (var block = 0; block < seconds; block++) {
      node.makeBlock();
    }
  }

  @Test
  void keepsTheAttributesOnWhichItHasVoted() {
    node.commit("a");
    var candidate = rollup.lastSent(CandidateBlock.class).block();
    node.origin = "second";
    node.startJob();

    node.makeBlock();

    assertThat(node.lastBlockSent().hash()).isEqualTo(candidate.hash());
  }

  @Test
  void respondsWithTheCandidateIfTheMempoolSectionIsSlowAndLeavesTheNextBlockToUsers() {
    node.commit("a");
    node.client.offer("local");
    rollup.holdClient();

    assertThat(node.ask()).isEmpty();
    rollup.advance(Duration.ofMillis(500));
    assertThat(node.adopt()).isEqualTo("a");
    rollup.releaseClient();
    rollup.start("b");

    assertThat(node.votes()).hasSize(1);
    assertThat(node.makeBlock()).isEqualTo("local");
    assertThat(node.votes()).hasSize(2);
  }

  @Test
  void cutsASlowMempoolSectionDownOnceAndThenFallsBackAtOnceWithoutAnAlarm() {
    node.commit("first");
    node.client.offer("quick");
    rollup.holdClient();
    node.ask();
    rollup.respondToHeld(new CommandResponse.TooSlow());
    assertThat(node.runUntilTheMempoolSection().isLowGas()).isTrue();
    rollup.releaseClient();
    assertThat(node.adopt()).isEqualTo("first quick");
    assertThat(rollup.fallbacks).isEmpty();

    node.commit("a");
    node.client.offer("local");
    rollup.holdClient();
    assertThat(node.ask()).isEmpty();
    rollup.respondToHeld(new CommandResponse.TooSlow());
    assertThat(node.adopt()).isEqualTo("a");
    rollup.releaseClient();
    rollup.start("b");

    assertThat(node.makeBlock()).isEqualTo("local");
    assertThat(rollup.alarms).isEmpty();
  }

  @Test
  void addsNothingWhenOpNodeForbidsItAndPutsTheXtIntoTheNextBlock() {
    node.commit("a");
    node.startJob(true);

    assertThat(node.ask()).contains(new PayloadResponse.ClientsOwn());
    assertThat(node.adopt()).isEmpty();
    assertThat(node.makeBlock()).isEqualTo("a");
  }

  @Test
  void castsNoVoteWhileOpNodeCatchesUp() {
    rollup.advance(Duration.ofSeconds(4));
    rollup.start("a");
    node.makeBlock();
    assertThat(node.votes()).isEmpty();

    node.makeBlock();
    assertThat(node.votes()).hasSize(1);
  }

  @Test
  void eachVoteLastsFromTheStartOfItsInstanceUntilItsBlockIsOverdue() {
    node.waitUntilBefore(1_500);
    rollup.start("a");
    node.waitUntilBefore(250);
    rollup.release();
    node.makeBlock();

    assertThat(node.votes())
        .extracting(vote -> vote.lifetime().orElseThrow().toMillis())
        .containsExactly(1_700L, 3_700L);
  }

  @Test
  void refusesXtsWhileTheL1OriginIsShallow() {
    node.l1Depth = Duration.ofSeconds(47);
    node.makeBlock();
    rollup.start("a");
    assertThat(node.votes().getLast().ballot()).isInstanceOf(Ballot.Abort.class);
    assertThat(rollup.status().state()).isEqualTo(new Waiting(WaitReason.SHALLOW_L1_ORIGIN));

    node.l1Depth = Duration.ofSeconds(48);
    node.makeBlock();
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
  }

  @Test
  void anOldBlockMayBeCloseToItsOriginWhileOpNodeCatchesUp() {
    rollup.advance(Duration.ofMinutes(1));
    node.l1Depth = Duration.ZERO;
    node.makeBlock();

    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
  }

  @Test
  void refusesXtsWhileAnUnknownForkIsAhead() {
    rollup.on(new SequencerInput.ForkAhead(true));
    node.makeBlock();
    rollup.start("a");
    assertThat(node.votes().getLast().ballot()).isInstanceOf(Ballot.Abort.class);
    assertThat(rollup.status().state()).isEqualTo(new Waiting(WaitReason.FORK_AHEAD));

    rollup.on(new SequencerInput.ForkAhead(false));
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
  }

  @Test
  void refusesXtsWhileTheSafeHeadLags() {
    node.safeLag = Duration.ofMinutes(31);
    node.makeBlock();
    rollup.start("a");
    assertThat(node.votes().getLast().ballot()).isInstanceOf(Ballot.Abort.class);

    node.safeLag = Duration.ZERO;
    node.makeBlock();
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
  }

  @Test
  void findsTheXtInABlockThatTheEarlierProcessHadNotSent() {
    node.commit("a");
    rollup.restart();
    node.makeBlockAlone("a local");
    node.startJob();
    rollup.readTopics();

    assertThat(node.lastBlockSent().includedXts()).containsExactly(TestRollup.xt("a").id());
    assertThat(node.makeBlock()).isEmpty();
  }

  @Test
  void claimsTheRollupOnlyWhenItsOpNodeAsksForANewBlock() {
    var follower = new TestOpNode(OpRules.DEFAULT);
    follower.makeBlockAlone("");
    follower.startJob(true);
    assertThat(follower.ask()).contains(new PayloadResponse.ClientsOwn());
    assertThat(follower.rollup.hasClaimed()).isFalse();
    assertThat(follower.rollup.status().withheld()).isZero();
    var following = new SequencerState.Waiting(SequencerState.WaitReason.FOLLOWING);
    assertThat(follower.rollup.status().state()).isEqualTo(following);

    follower.startJob();
    assertThat(follower.rollup.hasClaimed()).isTrue();
    assertThat(follower.rollup.status().state()).isNotEqualTo(following);
  }

  @Test
  void leavesOnlyWhenNothingIsOwed() {
    rollup.start("a");
    rollup.on(new LeavingChanged(true));
    assertThat(rollup.mayLeave()).isFalse();
    rollup.commit("a");
    rollup.start("b");
    assertThat(node.votes().getLast().ballot()).isInstanceOf(Ballot.Abort.class);
    assertThat(node.makeBlock()).isEqualTo("a");
    assertThat(rollup.mayLeave()).isFalse();

    rollup.acceptAll();
    assertThat(rollup.mayLeave()).isTrue();
  }

  @Test
  void keepsARejectedBlockAndSendsItAgain() {
    node.commit("a");
    node.makeBlock();
    var block = node.lastBlockSent();
    rollup.reject(block);
    node.makeBlock();

    rollup.startSlot();

    assertThat(rollup.blocksSent()).containsExactly(block, block);
    assertThat(node.client.contentOf(1)).isEqualTo("a");
  }

  @Test
  void reportsAFinalizedBlockOnceItIsAccepted() {
    node.makeBlock();
    node.finalized = node.client.head().ref();
    node.makeBlock();
    assertThat(rollup.sent).noneMatch(FinalityReport.class::isInstance);

    rollup.acceptAll();
    node.makeBlock();

    assertThat(rollup.sent).containsOnlyOnce(new FinalityReport(TestRollup.US, node.finalized));
  }
}
