package network.superblock.protocol.sequencer.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.IdleReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CircMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.sequencer.TestClient;
import network.superblock.protocol.sequencer.TestRollup;
import network.superblock.protocol.sequencer.api.SequencerInput;
import network.superblock.protocol.sequencer.client.ClientAnswer;
import org.junit.jupiter.api.Test;

/** The sequencer's rules of docs/protocol.md, "Bundles". */
class SequencerBundlesTest {

  private static final Address CONTRACT = Address.fromHex("11".repeat(20));
  private static final MailboxMessage PING = message(TestRollup.US, TestRollup.PEER);
  private static final MailboxMessage PONG = message(TestRollup.PEER, TestRollup.US);
  private static final XtId X = TestRollup.xt("x").id();
  private static final XtId Y = TestRollup.xt("y").id();

  private final TestRollup rollup = TestRollup.inStep();

  @Test
  void sendsOneBatchOneCandidateBlockAndOneVote() {
    pingBothAndAnswer(X, Y);

    assertThat(rollup.sent)
        .hasExactlyElementsOfTypes(CircBatch.class, CandidateBlock.class, Vote.class);
    assertThat(rollup.lastSent(CircBatch.class).messages())
        .map(CircMessage::xt)
        .containsExactly(X, Y);
    assertThat(rollup.lastSent(CandidateBlock.class).block().includedXts()).containsExactly(X, Y);
  }

  @Test
  void inTurnAnXtSendsOnlyAfterTheEarlierOneHasSucceeded() {
    pingAndAwaitPong();
    rollup.startBundle(true, "x", "y");
    assertThat(rollup.lastSent(CircBatch.class).messages()).map(CircMessage::xt).containsExactly(X);

    answer(X);
    assertThat(rollup.lastSent(CircBatch.class).messages()).map(CircMessage::xt).containsExactly(Y);

    answer(Y);
    assertThat(rollup.lastSent(CandidateBlock.class).block().includedXts()).containsExactly(X, Y);
  }

  @Test
  void reportsOnceThatItIsIdleAndCountsARepeatedMessageOnce() {
    pingBothAndAnswer(X);
    answer(X);
    rollup.advance(TestRollup.IDLE_PATIENCE.minusMillis(1));
    assertThat(rollup.sent).as("a short wait").noneMatch(IdleReport.class::isInstance);

    rollup.advance(Duration.ofMillis(100));
    rollup.blockDue();
    rollup.advance(Duration.ofMillis(100));

    assertThat(rollup.sent).filteredOn(IdleReport.class::isInstance).hasSize(1);
    var report = rollup.lastSent(IdleReport.class);
    assertThat(report.towards(TestRollup.PEER)).isEqualTo(new IdleReport.Counts(2, 1));
    assertThat(report.legs())
        .isEqualTo(new IdleReport.Waiting(List.of(Y), VoteRefusal.waitingFor(PONG.header())));
  }

  @Test
  void behindADraftItCastsNoVoteThatWouldHaveToBeWithdrawn() {
    rollup.start("slow");
    rollup.advance(Duration.ofMillis(600));
    rollup.commit("slow");

    rollup.start("next");
    assertThat(rollup.lastSent(Vote.class).instance()).isEqualTo(rollup.instanceOf("slow"));

    rollup.blockDue();
    assertThat(rollup.lastSent(Vote.class).instance()).isEqualTo(rollup.instanceOf("next"));
  }

  @Test
  void blamesAnXtWhoseMessageIsMissingAfterHalfTheTimer() {
    pingBothAndAnswer(X);
    rollup.blockDue();
    rollup.advance(Duration.ofMillis(499));
    assertThat(rollup.sent).noneMatch(Vote.class::isInstance);

    rollup.advance(Duration.ofMillis(1));

    assertThat(blamed()).containsExactly(Y);
  }

  @Test
  void blamesNobodyIfMostXtsWaitBecauseThePeerIsSlow() {
    pingBothAndAnswer();
    rollup.blockDue();

    rollup.advance(Duration.ofMillis(999));

    assertThat(rollup.sent).noneMatch(Vote.class::isInstance);
  }

  @Test
  void inTurnBlamesTheXtThatWaitsAfterThreeQuartersOfTheTimer() {
    pingAndAwaitPong();
    rollup.startBundle(true, "x", "y");
    rollup.blockDue();
    rollup.blockDue();
    rollup.advance(Duration.ofMillis(249));
    assertThat(rollup.sent).noneMatch(Vote.class::isInstance);

    rollup.advance(Duration.ofMillis(1));

    assertThat(blamed()).containsExactly(X);
  }

  @Test
  void blamesEveryXtThatFails() {
    var failure =
        new SimulationResult.Failed(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, ""));
    rollup.client.execution =
        xt -> List.of(X, Y).contains(xt.leg().xt()) ? failure : TestClient.SUCCESS;

    rollup.startBundle(false, "x", "good", "y");

    assertThat(blamed()).containsExactly(X, Y);
  }

  @Test
  void aBundleThatDoesNotFitBehindTheDraftWaitsForTheNextBlock() {
    rollup.start("w");
    rollup.commit("w");
    rollup.sent.clear();
    rollup.holdClient();
    rollup.start("x");

    var full = new VoteRefusal(VoteRefusal.Cause.BLOCK_FULL, "");
    rollup.answerHeld(new ClientAnswer.TopRefused(rollup.instanceOf("x"), full, List.of()));
    rollup.releaseClient();
    assertThat(rollup.sent).isEmpty();

    rollup.blockDue();
    assertThat(rollup.lastSent(CandidateBlock.class).block().includedXts()).containsExactly(X);
  }

  @Test
  void aLegThatWaitsForAMessageDoesNotRunAgainOnANewHead() {
    pingBothAndAnswer();
    rollup.client.execution = _ -> fail("the leg ran again without its message");

    rollup.blockDue();

    assertThat(rollup.sent)
        .hasExactlyElementsOfTypes(CircBatch.class, IdleReport.class, L2Block.class);
  }

  @Test
  void aTrialBehindTheDraftWaitsForTheNextBlockIfItWouldEndTooLate() {
    rollup.holdClient();
    rollup.start("w");
    rollup.advance(Duration.ofMillis(400));
    rollup.releaseClient();
    rollup.commit("w");
    rollup.sent.clear();

    rollup.start("x");
    assertThat(rollup.sent).isEmpty();
    rollup.blockDue();

    assertThat(rollup.lastSent(CandidateBlock.class).block().includedXts()).containsExactly(X);
  }

  @Test
  void aLegThatChangesItsMessageInTheSameBlockFailsForGood() {
    pingAndAwaitPong();
    rollup.startBundle(false, "x");

    var refusal = answerAndTakeBackPing();

    assertThat(refusal.cause()).isEqualTo(VoteRefusal.Cause.EXECUTION_FAILED);
    assertThat(refusal.detail()).contains("must write and read the same messages");
  }

  @Test
  void inTurnAChangedMessageIsTheLegsOwnFaultToo() {
    pingAndAwaitPong();
    rollup.startBundle(true, "x", "y");

    assertThat(answerAndTakeBackPing().cause()).isEqualTo(VoteRefusal.Cause.EXECUTION_FAILED);
    assertThat(blamed()).containsExactly(X);
  }

  @Test
  void aNewHeadExcusesAChangedMessage() {
    pingAndAwaitPong();
    rollup.startBundle(false, "x");
    rollup.blockDue();

    assertThat(answerAndTakeBackPing().cause()).isEqualTo(VoteRefusal.Cause.HEAD_MOVED);
  }

  @Test
  void theOtherLegsOfABundleExcuseAChangedMessage() {
    pingAndAwaitPong();
    rollup.startBundle(false, "y", "x");

    assertThat(answerAndTakeBackPing().cause()).isEqualTo(VoteRefusal.Cause.HEAD_MOVED);
  }

  private VoteRefusal answerAndTakeBackPing() {
    var honest = rollup.client.execution;
    rollup.client.execution = xt -> xt.leg().xt().equals(X) ? TestClient.SUCCESS : honest.apply(xt);
    answer(X);
    return ((Ballot.Abort) rollup.lastSent(Vote.class).ballot()).refusal();
  }

  private void pingBothAndAnswer(XtId... answered) {
    pingAndAwaitPong();
    rollup.startBundle(false, "x", "y");
    answer(answered);
  }

  private void pingAndAwaitPong() {
    var done =
        new SimulationResult.Succeeded(
            List.of(new MailboxAccess.Written(PING), new MailboxAccess.Consumed(PONG)));
    rollup.client.execution =
        xt ->
            xt.inbox().isEmpty()
                ? new SimulationResult.MissingMessage(PONG.header(), List.of(PING))
                : done;
  }

  private void answer(XtId... answered) {
    var answers = Stream.of(answered).map(xt -> new CircMessage(xt, PONG)).toList();
    if (answers.isEmpty()) {
      return;
    }
    rollup.on(
        new SequencerInput.CircReceived(
            new CircBatch(rollup.lastSent(CircBatch.class).instance(), answers)));
  }

  private List<XtId> blamed() {
    return ((Ballot.Abort) rollup.lastSent(Vote.class).ballot()).blamed();
  }

  private static MailboxMessage message(ChainId from, ChainId to) {
    return new MailboxMessage(
        new MailboxHeader(from, to, CONTRACT, CONTRACT, Hash32.ZERO, Bytes.EMPTY), Bytes.EMPTY);
  }
}
