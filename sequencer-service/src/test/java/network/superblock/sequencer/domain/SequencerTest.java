package network.superblock.sequencer.domain;

import static network.superblock.sequencer.domain.TestRollup.PEER;
import static network.superblock.sequencer.domain.TestRollup.US;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerState.BuildingFree;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.api.SequencerState.Submission;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.api.SequencerState.Waiting;
import network.superblock.sequencer.domain.client.CommandResponse;
import org.junit.jupiter.api.Test;

/** Each row of the sequencer's table, Q1 to Q10. */
class SequencerTest {

  private static final Duration A_MOMENT = Duration.ofMillis(50);

  @Test
  void makesBlocksBeforeTheTopicsAreRead() {
    var rollup = TestRollup.started();
    rollup.client.offer("a");
    rollup.blocksDue(2);
    assertThat(rollup.client.contentOf(1)).isEqualTo("a");
    assertThat(rollup.blocksSent()).isEmpty();
    assertThat(rollup.status().state()).isEqualTo(new Waiting(WaitReason.READING));
    assertThat(rollup.status().withheld()).isEqualTo(2);
  }

  @Test
  void sendsWhatWasWithheldOnceASlotNamesIt() {
    var rollup = TestRollup.started();
    rollup.blocksDue(2);
    rollup.readTopics();
    assertThat(rollup.status().state()).isEqualTo(new Waiting(WaitReason.NOT_JOINED));
    rollup.startSlot();
    rollup.blocksDue(1);
    rollup.assertSentUpTo(3);
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
    assertThat(rollup.status().withheld()).isZero();
  }

  @Test
  void sendsItsHistorySinceItsAnchorWhenItJoins() {
    var rollup = TestRollup.started();
    rollup.client.offer("a");
    rollup.blocksDue(200);
    rollup.restart();
    rollup.readTopics();
    rollup.startSlot();
    for (var i = 0; i < 3; i++) {
      rollup.acceptAll();
    }
    rollup.assertSentUpTo(200);
    assertThat(rollup.blocksSent()).hasSize(200);
  }

  @Test
  void goesOnWithBlocksInASlotThatDoesNotNameIt() {
    var rollup = TestRollup.inSync();
    rollup.startSlot(SlotOpening.VERSION, PEER);
    assertThat(rollup.status().state()).isEqualTo(new Waiting(WaitReason.NOT_NAMED));
    rollup.blocksDue(1);
    rollup.assertSentUpTo(1);
  }

  /** Readers refuse blocks while a key is exchanged, and then miss the parent of the next one. */
  @Test
  void sendsLostBlocksAgainAndTakesNoneBack() {
    var rollup = TestRollup.inSync();
    rollup.client.offer("a");
    rollup.start("x");
    rollup.commit("x");
    rollup.blocksDue(3);
    var blocks = rollup.blocksSent();
    rollup.sent.clear();
    var verdict = new BlockVerdict.Rejected(US, blocks.getLast().ref(), "wrong_parent", "");
    rollup.on(new SequencerInput.VerdictRead(verdict));

    rollup.startSlot();
    assertThat(rollup.blocksSent()).isEmpty();
    rollup.startSlot();
    assertThat(rollup.blocksSent()).containsExactly(blocks.getFirst());
    rollup.acceptAll();
    assertThat(rollup.blocksSent()).isEqualTo(blocks);
    assertThat(rollup.client.contentOf(1)).isEqualTo("x a");
  }

  @Test
  void repeatsOnlyOneBlockForAStoreThatWasAway() {
    var rollup = TestRollup.inSync();
    rollup.blocksDue(3);
    rollup.startSlot();
    rollup.startSlot();
    rollup.acceptAll();
    assertThat(rollup.blocksSent())
        .map(block -> block.number().value())
        .containsExactly(1L, 2L, 3L, 1L);
  }

  @Test
  void skipsTheBlocksUpToANewAnchor() {
    var rollup = TestRollup.inSync();
    rollup.blocksDue(100);
    rollup.anchorAtHead();
    rollup.startSlot();
    rollup.blocksDue(1);
    assertThat(rollup.lastSent(L2Block.class).number().value()).isEqualTo(101);
  }

  @Test
  void takesNoXtFromAPublisherWithANewerProtocol() {
    var rollup = TestRollup.inSync();
    rollup.startSlot(SlotOpening.VERSION + 1, US, PEER);
    rollup.start("x");
    rollup.blocksDue(1);
    assertThat(rollup.alarms).containsExactly(new SequencerAlert.Outdated(SlotOpening.VERSION + 1));
    assertThat(refusal(rollup).cause()).isEqualTo(Cause.RECOVERING);
    assertThat(rollup.client.contentOf(1)).isEmpty();
    rollup.assertSentUpTo(1);
  }

  @Test
  void votesWithACandidateBlock() {
    var rollup = TestRollup.inSync();
    rollup.client.offer("a");
    rollup.start("x");
    var candidate = rollup.lastSent(CandidateBlock.class);
    var vote = rollup.lastSent(Vote.class);
    assertThat(rollup.sent).containsExactly(candidate, vote);
    assertThat(candidate.block().includedXts()).containsExactly(TestRollup.xt("x").id());
    assertThat(vote.number()).isEqualTo(new VoteNumber(1));
    assertThat(((Ballot.Commit) vote.ballot()).candidate().hash())
        .isEqualTo(candidate.block().hash());
    assertThat(rollup.client.head().ref().number().value()).isZero();
  }

  @Test
  void buildsWhatWasDecidedBeforeTheMempool() {
    var rollup = TestRollup.inSync();
    rollup.client.offer("a");
    rollup.start("x");
    rollup.commit("x");
    rollup.start("y");
    rollup.commit("y");
    rollup.start("z");
    rollup.abort("z");
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
    rollup.blocksDue(2);
    assertThat(rollup.client.contentOf(1)).isEqualTo("x y a");
    assertThat(rollup.client.contentOf(2)).isEmpty();
    rollup.assertSentUpTo(2);
  }

  @Test
  void neverTakesALegOfARunningXtFromTheMempool() {
    var rollup = TestRollup.inSync();
    rollup.client.offer("x");
    rollup.client.offer("a");
    rollup.start("x");
    rollup.blockDue();
    rollup.release();
    assertThat(rollup.client.contentOf(1)).isEqualTo("a");
  }

  @Test
  void votesAgainstAnXtThatFails() {
    var rollup = TestRollup.inSync();
    var why = new VoteRefusal(Cause.EXECUTION_FAILED, "reverted");
    rollup.client.execution = _ -> new SimulationResult.Failed(why);
    rollup.start("x");
    assertThat(refusal(rollup)).isEqualTo(why);
    rollup.abort("x");
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
  }

  @Test
  void aFailedBeginBlamesNoXtAndRaisesOneAlarm() {
    var rollup = TestRollup.inSync();
    var why = new VoteRefusal(Cause.MAILBOX_FAILED, "out of gas");
    rollup.client.execution = _ -> new SimulationResult.Failed(why);
    rollup.start("x");
    rollup.abort("x");
    rollup.startBundle("y", "z");

    assertThat(rollup.lastSent(Vote.class).ballot()).isEqualTo(new Ballot.Abort(why, List.of()));
    assertThat(why.isTransient()).isTrue();
    assertThat(rollup.alarms).containsExactly(new SequencerAlert.MailboxFailed("out of gas"));
  }

  @Test
  void votesAgainstWhileTheClientIsAway() {
    var rollup = TestRollup.inSync();
    rollup.holdClient();
    rollup.start("x");
    rollup.respondToHeld(new CommandResponse.Failed("away"));
    assertThat(refusal(rollup)).isEqualTo(new VoteRefusal(Cause.NODE_UNAVAILABLE, "away"));
    assertThat(rollup.alarms).containsExactly(new SequencerAlert.ClientFailed("away"));
  }

  @Test
  void doesNotVoteRightBeforeABlock() {
    var rollup = TestRollup.inSync();
    rollup.advance(Duration.ofMillis(901));
    rollup.start("x");
    assertThat(rollup.sent).isEmpty();
    rollup.blockDue();
    assertThat(rollup.sent)
        .hasExactlyElementsOfTypes(L2Block.class, CandidateBlock.class, Vote.class);
    assertThat(rollup.lastSent(CandidateBlock.class).block().number().value()).isEqualTo(2);
  }

  @Test
  void buildsABlockAheadAndAdoptsItWhenItIsDue() {
    var rollup = afterABlockThatTook(Duration.ofMillis(50));
    rollup.client.offer("a");
    rollup.advance(Duration.ofMillis(849));
    rollup.client.offer("b");
    rollup.advance(Duration.ofMillis(1));
    rollup.client.offer("too late");
    rollup.advance(Duration.ofMillis(99));
    assertThat(rollup.client.head().ref().number().value()).isEqualTo(1);

    rollup.blockDue();

    assertThat(rollup.client.contentOf(2)).isEqualTo("a b");
    rollup.assertSentUpTo(2);
  }

  @Test
  void buildsAheadOnlyOnceItsVoteHasAResponse() {
    var rollup = afterABlockThatTook(Duration.ofMillis(100));
    rollup.start("x");
    rollup.advance(Duration.ofMillis(800));
    rollup.client.offer("a");
    rollup.commit("x");
    rollup.client.offer("too late");

    rollup.blockDue();

    assertThat(rollup.client.contentOf(2)).isEqualTo("x a");
    assertThat(rollup.sent).noneMatch(VoteWithdrawn.class::isInstance);
  }

  @Test
  void runsAnXtThatStartsWhileItBuildsAheadOnTheNewHead() {
    var rollup = afterABlockThatTook(Duration.ofMillis(400));
    rollup.advance(Duration.ofMillis(400));
    rollup.start("x");

    rollup.blockDue();

    assertThat(rollup.client.contentOf(2)).isEmpty();
    assertThat(rollup.lastSent(CandidateBlock.class).block().number().value()).isEqualTo(3);
  }

  private static TestRollup afterABlockThatTook(Duration time) {
    var rollup = TestRollup.inSync();
    rollup.holdClient();
    rollup.blockDue();
    rollup.advance(time);
    rollup.releaseClient();
    return rollup;
  }

  @Test
  void putsADueBlockBeforeARun() {
    var rollup = TestRollup.inSync();
    rollup.advance(Duration.ofMillis(500));
    rollup.holdClient();
    rollup.start("x");
    var trial = rollup.heldCommand();
    rollup.blockDue();
    assertThat(rollup.heldCommand()).isNotEqualTo(trial);
    rollup.releaseClient();
    rollup.assertSentUpTo(1);
    assertThat(rollup.lastSent(CandidateBlock.class).block().number().value()).isEqualTo(2);
  }

  @Test
  void takesAVoteBackWhenABlockIsDue() {
    var rollup = TestRollup.inSync();
    rollup.start("x");
    rollup.blockDue();
    assertThat(rollup.lastSent(VoteWithdrawn.class).number()).isEqualTo(new VoteNumber(1));
    rollup.advance(A_MOMENT);
    assertThat(rollup.client.head().ref().number().value()).isZero();
    rollup.release();
    rollup.assertSentUpTo(1);
    assertThat(rollup.lastSent(Vote.class).number()).isEqualTo(new VoteNumber(2));
    assertThat(rollup.lastSent(CandidateBlock.class).block().number().value()).isEqualTo(2);
  }

  @Test
  void adoptsTheCandidateBlockIfTheWithdrawalCameTooLate() {
    var rollup = TestRollup.inSync();
    rollup.client.offer("a");
    rollup.start("x");
    rollup.blockDue();
    rollup.advance(A_MOMENT);
    rollup.commit("x");
    assertThat(rollup.client.contentOf(1)).isEqualTo("x");
    rollup.blocksDue(1);
    assertThat(rollup.client.contentOf(2)).isEqualTo("a");
    rollup.assertSentUpTo(2);
  }

  @Test
  void withholdsBlocksWhileAVoteHasNoResponse() {
    var rollup = TestRollup.inSync();
    rollup.client.offer("a");
    rollup.start("x");
    rollup.blocksDue(3);
    assertThat(rollup.client.head().ref().number().value()).isEqualTo(3);
    assertThat(rollup.status().withheld()).isEqualTo(3);
    assertThat(rollup.blocksSent()).isEmpty();
    rollup.release();
    rollup.assertSentUpTo(3);
    assertThat(rollup.client.contentOf(2)).isEqualTo("a");
    assertThat(rollup.lastSent(Vote.class).number()).isEqualTo(new VoteNumber(2));
  }

  @Test
  void sendsWhatWasWithheldAfterADecisionAgainst() {
    var rollup = TestRollup.inSync();
    rollup.start("x");
    rollup.blocksDue(3);
    rollup.abort("x");
    rollup.assertSentUpTo(3);
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
  }

  @Test
  void replacesWhatWasWithheldByTheCandidateBlock() {
    var rollup = TestRollup.inSync();
    rollup.start("w");
    rollup.commit("w");
    rollup.start("x");
    rollup.blocksDue(3);
    assertThat(rollup.client.contentOf(1)).isEqualTo("w");
    rollup.commit("x");
    assertThat(rollup.client.contentOf(1)).isEqualTo("w x");
    assertThat(rollup.client.head().ref().number().value()).as("made up at once").isEqualTo(3);
    rollup.assertSentUpTo(3);
  }

  @Test
  void countsOnlyTheResponseToItsLastWithdrawal() {
    var rollup = TestRollup.inSync();
    rollup.start("x");
    rollup.blocksDue(1);
    var response = new VoteReleased(rollup.instanceOf("x"), US, new VoteNumber(1));
    rollup.read(response);
    rollup.blocksDue(1);
    rollup.read(response);
    assertThat(rollup.status().withheld()).isEqualTo(1);
  }

  @Test
  void owesTheXtsOfASealedSlotUntilItsBlocksAreAccepted() {
    var rollup = TestRollup.inSync();
    rollup.start("x");
    rollup.commit("x");
    rollup.seal();
    assertThat(rollup.status().state()).isEqualTo(new Submission());
    rollup.blocksDue(1);
    assertThat(rollup.status().outstanding()).containsExactly(TestRollup.xt("x").id());
    rollup.acceptAll();
    assertThat(rollup.status().state()).isEqualTo(new BuildingFree());
    assertThat(rollup.status().outstanding()).isEmpty();
  }

  @Test
  void doesWithoutTheMempoolIfThatTakesTooLong() {
    var rollup = TestRollup.inSync();
    rollup.client.offer("a");
    rollup.start("x");
    rollup.commit("x");
    rollup.holdClient();
    rollup.blockDue();
    rollup.advance(Duration.ofMillis(500));
    rollup.releaseClient();
    assertThat(rollup.client.contentOf(1)).isEqualTo("x");
    rollup.assertSentUpTo(1);
  }

  @Test
  void waitsForTheMempoolAfterABlockWithoutIt() {
    var rollup = TestRollup.inSync();
    rollup.client.offer("a");
    for (var i = 0; i < 2; i++) {
      rollup.holdClient();
      rollup.blockDue();
      rollup.advance(Duration.ofMillis(600));
      rollup.releaseClient();
    }
    assertThat(rollup.client.contentOf(1)).isEmpty();
    assertThat(rollup.client.contentOf(2)).isEqualTo("a");
  }

  @Test
  void asksAClientThatFailsAgainAndSaysSoOnce() {
    var rollup = TestRollup.inSync();
    rollup.holdClient();
    rollup.blockDue();
    rollup.respondToHeld(new CommandResponse.Failed("syncing"));
    rollup.advance(Duration.ofMillis(100));
    rollup.respondToHeld(new CommandResponse.Failed("syncing"));
    rollup.advance(Duration.ofMillis(100));
    rollup.releaseClient();
    assertThat(rollup.alarms).containsExactly(new SequencerAlert.ClientFailed("syncing"));
    rollup.assertSentUpTo(1);
  }

  @Test
  void stopsWhenAnotherProcessIsTheSequencer() {
    var rollup = TestRollup.inSync();
    rollup.start("x");
    rollup.blockDue();
    rollup.claimByAnother();
    rollup.blocksDue(1);
    assertThat(rollup.alarms).hasSize(1).first().isInstanceOf(SequencerAlert.Replaced.class);
    assertThat(rollup.client.head().ref().number().value()).isZero();
    assertThat(rollup.status().outOfSync()).isPresent();
    assertThat(rollup.status().state()).isInstanceOf(BuildingLocked.class);
  }

  @Test
  void readsItsTopicsTwiceWithoutHarm() {
    var rollup = TestRollup.inSync();
    rollup.start("x");
    rollup.commit("x");
    rollup.blocksDue(2);
    rollup.acceptAll();
    rollup.start("y");
    var sent = List.copyOf(rollup.sent);
    var status = rollup.status();
    rollup.readTopics();
    assertThat(rollup.sent).isEqualTo(sent);
    assertThat(rollup.status()).isEqualTo(status);
  }

  @Test
  void sendsAtMost64BlocksAheadOfTheVerdicts() {
    var rollup = TestRollup.inSync();
    rollup.blocksDue(100);
    assertThat(rollup.blocksSent()).hasSize(64);
    assertThat(rollup.status().withheld()).isEqualTo(36);
    assertThat(rollup.client.head().ref().number().value()).isEqualTo(100);
    rollup.acceptAll();
    rollup.assertSentUpTo(100);
  }

  private static VoteRefusal refusal(TestRollup rollup) {
    return ((Ballot.Abort) rollup.lastSent(Vote.class).ballot()).refusal();
  }
}
