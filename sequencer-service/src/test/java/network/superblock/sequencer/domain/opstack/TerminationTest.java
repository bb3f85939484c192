package network.superblock.sequencer.domain.opstack;

import static java.util.Objects.requireNonNull;
import static network.superblock.sequencer.domain.TestRollup.PEER;
import static network.superblock.sequencer.domain.TestRollup.US;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.PreCommitResponse.Ack;
import network.superblock.protocol.message.PreCommitResponse.PreAbort;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.protocol.message.partner.TerminationResponse.Abort;
import network.superblock.protocol.message.partner.TerminationResponse.Commit;
import network.superblock.protocol.message.partner.TerminationResponse.Unknown;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.termination.PartnerStatement.Kind;
import network.superblock.protocol.message.termination.TerminationRole;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.TestSignatures;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.TerminationNote;
import network.superblock.sequencer.domain.termination.Termination;
import org.junit.jupiter.api.Test;

/** The rules of docs/spec/termination.md on an OP rollup. The test speaks for its partner. */
class TerminationTest {

  private static final Bundle BUNDLE = Bundle.of(TestRollup.xt("a"));

  private final TestOpNode node = TestOpNode.sequencing();
  private final TestRollup rollup = node.rollup;

  @Test
  void t3APreCommitIsAckedAndEndsTheVote() {
    var instance = start();
    assertThat(node.votes().getLast().termination()).isEqualTo(TerminationRole.CALLS);

    rollup.read(preCommit());

    assertThat(responses()).containsExactly(new Ack(instance, US));
    assertThat(node.makeBlock()).contains("a");
    rollup.read(preCommit());
    assertThat(responses()).hasSize(2);
    rollup.commit("a");
    assertThat(node.makeBlock()).doesNotContain("a");
    assertThat(rollup.alarms).isEmpty();
  }

  @Test
  void t3APreCommitWithAForgedVoteGetsNoAck() {
    start();
    var votes = rollup.votesFor("a");
    var real = requireNonNull(votes.get(PEER));
    votes.put(PEER, new Decision.CountedVote(real.number(), real.ballot().signed(Bytes.EMPTY)));

    rollup.read(new PreCommit(rollup.instanceOf("a"), BUNDLE.ids(), new Decision.Commit(votes)));

    assertThat(responses()).isEmpty();
    assertThat(node.makeBlock()).doesNotContain("a");
  }

  @Test
  void t4AnInstanceWithoutTheLeadersSignatureWaitsForTheLeader() {
    rollup.start("a");
    assertThat(node.votes().getLast().termination()).isEqualTo(TerminationRole.NONE);

    node.ask();
    rollup.advance(Duration.ofSeconds(5));

    assertThat(rollup.calls).isEmpty();
    assertThat(node.response()).isEmpty();
  }

  @Test
  void t4APromiseRulesOutAnotherVote() {
    hold();

    rollup.release();
    node.adopt();

    assertThat(node.votes().getLast().ballot()).isInstanceOf(Ballot.Abort.class);
  }

  @Test
  void t5AStrangerAbortsNothing() {
    var instance = start();
    var promise = word(Kind.PROMISE);
    var stranger =
        TestSignatures.sign(
            new PartnerStatement(Kind.PROMISE, instance, BUNDLE.hash(), new ChainId(3)));
    var next = new InstanceId(instance.slot(), instance.sequence().next());
    var early = TestSignatures.sign(new PartnerStatement(Kind.PROMISE, next, BUNDLE.hash(), PEER));

    for (var forged : List.of(promise.signed(Bytes.EMPTY), stranger, early, word(Kind.COMMITTED))) {
      assertThat(rollup.calledWith(new TerminationRequest(forged, startSignature(instance))))
          .isEqualTo(new Unknown());
    }

    assertThat(responses()).isEmpty();
  }

  @Test
  void t5AVoterPreAbortsAndThenWaitsForTheDecision() {
    start();

    assertThat(call()).isEqualTo(new Abort(own(Kind.PRE_ABORT)));
    assertThat(rollup.terminationNote.promise()).contains(word(Kind.PROMISE));
    rollup.read(preCommit());

    assertThat(responses()).containsOnly(new PreAbort(US, word(Kind.PROMISE)));
    assertThat(node.ask()).isEmpty();
  }

  @Test
  void t5ARollupWithoutAVotePreAbortsAfterABlockOfItsOwn() {
    var instance = new InstanceId(new Slot(1), new SequenceNumber(0));
    var promise =
        TestSignatures.sign(new PartnerStatement(Kind.PROMISE, instance, BUNDLE.hash(), PEER));
    var request = new TerminationRequest(promise, startSignature(instance));
    assertThat(rollup.calledWith(request)).isEqualTo(new Unknown());

    node.makeBlock();

    assertThat(rollup.calledWith(request)).isInstanceOf(Abort.class);
    start();
    assertThat(node.votes()).singleElement().matches(it -> it.ballot() instanceof Ballot.Abort);
  }

  @Test
  void t5AnOutcomeIsToldAlsoAfterLaterInstances() {
    start();
    var record = preCommit();
    rollup.read(record);
    rollup.commit("a");
    rollup.startPair(Bundle.of(TestRollup.xt("b")));
    rollup.abort("b");

    assertThat(call()).isEqualTo(new Commit(own(Kind.COMMITTED), record));
  }

  @Test
  void t6ThePartnersPreAbortEndsTheHoldWithoutTheBundle() {
    hold();

    respond(new Abort(word(Kind.PRE_ABORT)));

    assertThat(node.adopt()).doesNotContain("a");
    assertThat(responses()).containsExactly(new PreAbort(US, word(Kind.PRE_ABORT)));
    assertThat(rollup.note.isOpen()).as("a restart would wait for the log").isFalse();
  }

  @Test
  void t6ThePartnersCommitNeedsBothSignatures() {
    hold();

    respond(new Commit(word(Kind.COMMITTED), preCommit().signed(Bytes.EMPTY)));
    respond(new Commit(own(Kind.COMMITTED), preCommit()));
    respond(new Abort(word(Kind.PRE_ABORT).signed(Bytes.EMPTY)));
    respond(new Abort(word(Kind.PROMISE)));
    assertThat(node.response()).isEmpty();

    respond(new Commit(word(Kind.COMMITTED), preCommit()));
    assertThat(node.adopt()).contains("a");
    assertThat(responses()).singleElement().isInstanceOf(Ack.class);
  }

  @Test
  void t6APartnerThatShowsACommitAndPreAbortsRaisesAnAlarm() {
    hold();
    respond(new Commit(word(Kind.COMMITTED), preCommit()));
    node.adopt();

    rollup.abort("a");

    assertThat(rollup.alarms).hasAtLeastOneElementOfType(SequencerAlert.PartnerContradicted.class);
    assertThat(rollup.status().outstanding()).isEmpty();
  }

  @Test
  void t7AfterAPromiseAPreCommitIsAckedOnlyIfThePartnerIsUnresponsive() {
    hold();
    rollup.read(preCommit());
    assertThat(responses()).isEmpty();

    rollup.advance(Termination.PARTNER_TIMEOUT);

    assertThat(responses()).singleElement().isInstanceOf(Ack.class);
    assertThat(call()).isEqualTo(new Unknown());
    respond(new Abort(word(Kind.PRE_ABORT)));
    assertThat(node.response()).isEmpty();
    rollup.commit("a");
    assertThat(node.adopt()).contains("a");
  }

  @Test
  void t8ANewProcessAcksTheVoteOfItsDiskAndPromisesNothing() {
    start();
    restartAfterPreCommit();

    assertThat(responses()).singleElement().isInstanceOf(Ack.class);
    assertThat(call()).isEqualTo(new Unknown());
    assertThat(node.ask()).isEmpty();
    rollup.advance(Duration.ofSeconds(2));
    assertThat(rollup.calls).isEmpty();
  }

  @Test
  void t8ANewProcessRepeatsAPreAbort() {
    start();
    call();
    var record = preCommit();
    rollup.sent.clear();

    rollup.restart();
    rollup.read(record);
    rollup.readTopics();

    assertThat(responses()).containsOnly(new PreAbort(US, word(Kind.PROMISE)));
  }

  @Test
  void t8AProcessOnAnotherDiskDoesNotAck() {
    start();
    rollup.terminationNote = TerminationNote.NONE;

    restartAfterPreCommit();

    assertThat(responses()).isEmpty();
  }

  private void restartAfterPreCommit() {
    var record = preCommit();
    rollup.restart();
    rollup.read(record);
    rollup.readTopics();
    node.startJob();
  }

  private InstanceId start() {
    return rollup.startPair(BUNDLE);
  }

  /** Votes, and holds the block until the rollup has called its partner. */
  private void hold() {
    start();
    assertThat(node.ask()).isEmpty();
    assertThat(rollup.calls).isEmpty();
    rollup.advance(Termination.TIMEOUT);
    assertThat(rollup.calls).isNotEmpty().allMatch(it -> it.promise().equals(own(Kind.PROMISE)));
  }

  private PreCommit preCommit() {
    var record =
        new PreCommit(
            rollup.instanceOf("a"), BUNDLE.ids(), new Decision.Commit(rollup.votesFor("a")));
    return record.signed(record.statement().bytes());
  }

  private static Bytes startSignature(InstanceId instance) {
    return new SlotRecord.StartSc(instance, BUNDLE).statement().bytes();
  }

  private TerminationResponse call() {
    return rollup.calledWith(
        new TerminationRequest(word(Kind.PROMISE), startSignature(rollup.instanceOf("a"))));
  }

  private void respond(TerminationResponse response) {
    rollup.on(new SequencerInput.PartnerResponded(rollup.instanceOf("a"), response));
  }

  private PartnerStatement word(Kind kind) {
    return TestSignatures.sign(
        new PartnerStatement(kind, rollup.instanceOf("a"), BUNDLE.hash(), PEER));
  }

  private PartnerStatement own(Kind kind) {
    return new PartnerStatement(kind, rollup.instanceOf("a"), BUNDLE.hash(), US);
  }

  private List<ProtocolMessage> responses() {
    return rollup.sent.stream().filter(PreCommitResponse.class::isInstance).toList();
  }
}
