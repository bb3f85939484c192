package network.superblock.sequencer.domain.voting;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.TestClient;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.TopXt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sequencer's rules of docs/policy/order.md, "Bundles", and docs/spec/queue.md, "Plans". */
class SequencerBundlesTest {

  private static final Address CONTRACT = Address.fromHex("11".repeat(20));
  private static final MailboxMessage PING = message(TestRollup.US, TestRollup.PEER);
  private static final MailboxMessage PONG = message(TestRollup.PEER, TestRollup.US);
  private static final SimulationResult.Succeeded ASKS =
      succeeded(new Written(PING), new Consumed(PONG));
  private static final XtId X = TestRollup.xt("x").id();
  private static final XtId Y = TestRollup.xt("y").id();

  private final TestRollup rollup = TestRollup.inSync();

  @Test
  void runsTheBundleOnceAndSendsOneCandidateBlockAndOneVote() {
    var runs = new ArrayList<TopXt>();
    rollup.client.execution =
        xt -> {
          runs.add(xt);
          return ASKS;
        };
    var bundle = planned(PING, PONG);

    rollup.start(bundle);
    rollup.advance(Duration.ofMillis(100));

    assertThat(runs).map(TopXt::inbox).containsExactly(List.of(PONG), List.of(PONG));
    assertThat(rollup.sent).hasExactlyElementsOfTypes(CandidateBlock.class, Vote.class);
    assertThat(rollup.lastSent(CandidateBlock.class).block().includedXts()).containsExactly(X, Y);
    var ballot = (Ballot.Commit) rollup.lastSent(Vote.class).ballot();
    assertThat(ballot.bundle()).isEqualTo(bundle.hash());
    assertThat(ballot.plan()).isEqualTo(bundle.planHash());
    assertThat(ballot.digests()).isEqualTo(Digests.of(List.of(ASKS.accesses(), ASKS.accesses())));
  }

  @Test
  void theBlockDeliversThePlannedMessagesOfACommittedBundle() {
    rollup.client.execution = _ -> ASKS;
    rollup.start(planned(PING, PONG));

    rollup.commitBundle("x", "y");
    rollup.holdClient();
    rollup.blockDue();

    assertThat(((ClientCommand.Build) rollup.heldCommand()).top())
        .map(TopXt::inbox)
        .containsExactly(List.of(PONG), List.of(PONG));
  }

  @Test
  void refusesACommitWhosePeerHasSignedAnotherPlan() {
    rollup.client.execution = _ -> ASKS;
    rollup.start(planned(PING, PONG));
    var votes = rollup.votesFor("x");
    var peers = requireNonNull(votes.get(TestRollup.PEER)).ballot();
    var other = planned(PONG, PING).planHash();
    votes.put(
        TestRollup.PEER,
        rollup.peersVote(
            "x",
            new Ballot.Commit(
                peers.candidate(), peers.digests(), peers.roots(), peers.bundle(), other)));

    rollup.read(new Decided(rollup.instanceOf("x"), List.of(X, Y), new Decision.Commit(votes)));
    rollup.blockDue();

    assertThat(rollup.alarms).hasExactlyElementsOfTypes(SequencerAlert.CommitRefused.class);
    assertThat(rollup.client.contentOf(1)).isEmpty();
  }

  @Test
  void aTransfersPlanSurvivesANewHead() {
    rollup.client.execution = _ -> succeeded(new Written(PING));
    var bundle = planned(PING);
    rollup.blockDue();

    rollup.start(bundle);
    rollup.blockDue();
    rollup.release();

    assertThat(rollup.sent)
        .filteredOn(Vote.class::isInstance)
        .map(vote -> ((Ballot.Commit) ((Vote) vote).ballot()).candidate().number().value())
        .containsExactly(2L, 3L);
  }

  @Test
  void aNewHeadExcusesAChangedMessage() {
    rollup.client.execution = _ -> ASKS;
    rollup.start(planned(PING, PONG));

    rollup.client.execution = _ -> TestClient.SUCCESS;
    rollup.blockDue();
    rollup.release();

    assertBlames(X, Cause.STALE_PLAN);
  }

  @Test
  void refusesAMessageThatThePublisherHasForgedInItsName() {
    rollup.client.execution =
        xt -> xt.leg().xt().equals(X) ? succeeded(new Written(PING)) : TestClient.SUCCESS;

    rollup.start(planned(PING));

    assertBlames(Y, Cause.EXECUTION_FAILED);
    assertThat(abort().refusal().detail()).contains("must write and read the same messages");
    assertThat(rollup.sent).hasExactlyElementsOfTypes(Vote.class);
  }

  @Test
  void refusesAMessageFromANonParticipantWithoutRunningItOnAnyHead() {
    rollup.client.execution = _ -> fail("a forged plan ran");
    var bundle = planned(PING);
    var forged = List.of(message(new ChainId(3), TestRollup.US));
    rollup.blockDue();

    rollup.start(new Bundle(bundle.xts(), List.of(List.of(PING), forged), bundle.bases()));

    assertBlames(Y, Cause.EXECUTION_FAILED);
  }

  @Test
  void messagesThatJustifyEachOtherNeverGetAVote() {
    rollup.client.execution = _ -> succeeded(new Consumed(PONG), new Written(PING));

    rollup.start(planned(PING, PONG));

    assertBlames(X, Cause.EXECUTION_FAILED);
  }

  @Test
  void blamesAnXtWhoseMessageIsMissingAtOnce() {
    rollup.client.execution = _ -> new SimulationResult.MissingMessage(PONG.header(), List.of());

    rollup.start(planned(PING));

    assertBlames(X, Cause.MESSAGE_MISSING);
  }

  @Test
  void blamesTheFirstXtWhoseLogsDifferWithoutItsVictimsRevertData() {
    failY();
    rollup.start(withLogsOfX(new LogsDigest(2)));

    assertBlames(X, Cause.EXECUTION_FAILED);
    assertThat(abort().refusal().revertData()).isEqualTo(Bytes.EMPTY);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void blamesTheFailedXtIfEarlierLogsAreEqualOrUnknown(boolean isKnown) {
    failY();
    rollup.start(withLogsOfX(isKnown ? TestClient.LOGS : LogsDigest.UNKNOWN));

    assertBlames(Y, Cause.EXECUTION_FAILED);
  }

  @Test
  void theLogsOfAStalePlanSayNothing() {
    failY();
    var bundle = withLogsOfX(new LogsDigest(2));
    rollup.blockDue();
    rollup.start(bundle);

    assertBlames(Y, Cause.STALE_PLAN);
  }

  @Test
  void otherLogsAloneFailNoTrial() {
    rollup.start(withLogsOfX(new LogsDigest(2)));

    assertThat(rollup.lastSent(Vote.class).ballot()).isInstanceOf(Ballot.Commit.class);
  }

  @Test
  void blamesOnlyTheFirstXtThatFails() {
    var failure = new SimulationResult.Failed(new VoteRefusal(Cause.EXECUTION_FAILED, ""));
    rollup.client.execution =
        xt -> List.of(X, Y).contains(xt.leg().xt()) ? failure : TestClient.SUCCESS;

    rollup.startBundle("good", "x", "fine", "y");

    assertBlames(X, Cause.EXECUTION_FAILED);
  }

  @Test
  void blamesOnlyTheFirstXtThatTheClientRefuses() {
    rollup.holdClient();
    var instance = rollup.start(planned());

    var why = new VoteRefusal(Cause.INVALID_TRANSACTION, "");
    rollup.respondToHeld(new CommandResponse.TopRefused(instance, why, List.of(X, Y)));

    assertBlames(X, Cause.INVALID_TRANSACTION);
  }

  @Test
  void aBundleThatDoesNotFitBehindTheDraftWaitsForTheNextBlock() {
    rollup.start("w");
    rollup.commit("w");
    rollup.sent.clear();
    rollup.holdClient();
    rollup.start("x");

    var full = new VoteRefusal(Cause.BLOCK_FULL, "");
    rollup.respondToHeld(new CommandResponse.TopRefused(rollup.instanceOf("x"), full, List.of()));
    rollup.releaseClient();
    assertThat(rollup.sent).isEmpty();

    rollup.blockDue();
    assertThat(rollup.lastSent(CandidateBlock.class).block().includedXts()).containsExactly(X);
  }

  private void failY() {
    var why = new VoteRefusal(Cause.EXECUTION_FAILED, "").withRevertData(Bytes.fromHex("bad0"));
    rollup.client.execution =
        xt -> xt.leg().xt().equals(Y) ? new SimulationResult.Failed(why) : TestClient.SUCCESS;
  }

  private Bundle withLogsOfX(LogsDigest digest) {
    var plan = planned();
    var logs = new TreeMap<>(Map.of(TestRollup.US, List.of(digest, TestClient.LOGS)));
    return new Bundle(plan.xts(), plan.messages(), plan.bases(), logs);
  }

  /** Plans x and y for the next block, each with these messages. */
  private Bundle planned(MailboxMessage... messages) {
    return new Bundle(
        List.of(TestRollup.xt("x"), TestRollup.xt("y")),
        List.of(List.of(messages), List.of(messages)),
        new TreeMap<>(Map.of(TestRollup.US, rollup.baseBehind(List.of()))));
  }

  private static SimulationResult.Succeeded succeeded(MailboxAccess... accesses) {
    return new SimulationResult.Succeeded(List.of(accesses));
  }

  private void assertBlames(XtId xt, Cause cause) {
    assertThat(abort().blamed()).containsExactly(xt);
    assertThat(abort().refusal().cause()).isEqualTo(cause);
  }

  private Ballot.Abort abort() {
    return (Ballot.Abort) rollup.lastSent(Vote.class).ballot();
  }

  private static MailboxMessage message(ChainId from, ChainId to) {
    return new MailboxMessage(
        new MailboxHeader(from, to, CONTRACT, CONTRACT, Hash32.ZERO, Bytes.EMPTY), Bytes.EMPTY);
  }
}
