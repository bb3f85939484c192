package network.superblock.sequencer.domain.voting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.LABEL_NOT_UTF8;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OVER_BUDGET;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.WRITE_TO_NON_PARTICIPANT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.MessageChecks;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.sequencer.domain.client.Leg;
import org.junit.jupiter.api.Test;

/** The checks of PlannedMessages.tla for an xT of chains A, B and C, from the side of A. */
class PlanChecksTest {

  private static final ChainId A = new ChainId(77777);
  private static final ChainId B = new ChainId(88888);
  private static final ChainId C = new ChainId(99999);
  private static final ChainId STRANGER = new ChainId(5);

  private static final Leg LEG =
      new Leg(
          new InstanceId(new Slot(7), new SequenceNumber(0)),
          new XtId(Hash32.fromHex("ab".repeat(32))),
          A,
          new TreeSet<>(List.of(B, C)),
          List.of(Bytes.fromHex("0201")));

  private static final MailboxMessage PING = message(A, B, "PING", "aa");
  private static final MailboxMessage PONG = message(B, A, "PONG", "bb");
  private static final MailboxMessage PING2 = message(A, B, "PING2", "cc");
  private static final MailboxMessage PONG2 = message(B, A, "PONG2", "dd");
  private static final MailboxMessage TO_C = message(A, C, "X", "01");
  private static final MailboxMessage FROM_C = message(C, A, "X", "01");
  private static final MailboxMessage B_TO_C = message(B, C, "X", "01");

  @Test
  void aTruePlanPasses() {
    var plan = List.of(PING, B_TO_C, PONG, PING2, PONG2);

    assertThat(toPlan(plan)).isEmpty();
    assertThat(toRun(plan, PING, PONG, PING2, PONG2)).isEmpty();
    assertThat(toRun(List.of())).isEmpty();
  }

  @Test
  void eachMessageOfAPlanJoinsTwoDifferentParticipants() {
    assertCause(toPlan(List.of(PING, message(STRANGER, A, "X", "01"))), EXECUTION_FAILED);
    assertCause(toPlan(List.of(message(B, STRANGER, "X", "01"))), EXECUTION_FAILED);
    assertCause(toPlan(List.of(message(A, A, "X", "01"))), EXECUTION_FAILED);
  }

  @Test
  void aPlanHasNoHeaderTwice() {
    assertCause(toPlan(List.of(PONG, message(B, A, "PONG", "ff"))), EXECUTION_FAILED);
    assertThat(toPlan(List.of(PONG, message(C, A, "PONG", "bb")))).isEmpty();
  }

  @Test
  void aPlanDeliversNoMoreThanBeginCanTake() {
    var plan = new ArrayList<>(List.of(PING));
    for (var i = 0; i < InboxLimits.MAX_MESSAGES; i++) {
      plan.add(message(B, A, "M" + i, "01"));
    }
    assertThat(toPlan(plan)).isEmpty();

    plan.add(FROM_C);
    assertCause(toPlan(plan), EXECUTION_FAILED);
    assertCause(toPlan(List.of(tooLarge(PONG))), EXECUTION_FAILED);
  }

  @Test
  void theAllegedSourceRefusesAForgedMessage() {
    assertLeavesPlan(toRun(List.of(PING)));
    assertLeavesPlan(toRun(List.of(PING, TO_C), PING));
    assertLeavesPlan(toRun(List.of(message(A, B, "PING", "ee")), PING));
  }

  @Test
  void refusesAWriteThatThePlanLacks() {
    assertLeavesPlan(toRun(List.of(PING), PING, PING2));
  }

  @Test
  void refusesALegThatLeavesAMessageUnread() {
    assertLeavesPlan(toRun(List.of(PING, PONG), PING));
  }

  @Test
  void refusesAReadOfWhatBeginHasNotDelivered() {
    assertCause(toRun(List.of(), PONG), EXECUTION_FAILED);
    assertCause(toRun(List.of(), message(STRANGER, A, "X", "01")), EXECUTION_FAILED);
  }

  @Test
  void theMessagesOfOnePeerAndDirectionKeepTheirOrder() {
    assertLeavesPlan(toRun(List.of(PING, PING2), PING2, PING));
    assertLeavesPlan(toRun(List.of(PONG, PONG2), PONG2, PONG));
  }

  /** Both legs read before they write, so whichever message stands first, its source refuses. */
  @Test
  void twoMessagesCannotJustifyEachOther() {
    var ofB = new Leg(LEG.instance(), LEG.xt(), B, new TreeSet<>(List.of(A, C)), List.of());
    var runOfB = new Succeeded(List.of(new Consumed(PING), new Written(PONG)));

    assertCause(toRun(List.of(PING, PONG), PONG, PING), EXECUTION_FAILED);
    assertCause(PlanChecks.checkResult(ofB, List.of(PONG, PING), runOfB), EXECUTION_FAILED);
  }

  @Test
  void aWriteFollowsAllEarlierReadsFromWhicheverPeer() {
    assertCause(toRun(List.of(PING, FROM_C), FROM_C, PING), EXECUTION_FAILED);
    assertCause(toRun(List.of(PONG, PING, FROM_C), FROM_C, PONG, PING), EXECUTION_FAILED);
  }

  @Test
  void noOtherOrderIsDemanded() {
    assertThat(toRun(List.of(PONG, PING), PING, PONG)).isEmpty();
    assertThat(toRun(List.of(PONG, FROM_C), FROM_C, PONG)).isEmpty();
    assertThat(toRun(List.of(PING, TO_C), TO_C, PING)).isEmpty();
  }

  @Test
  void refusesALegThatFails() {
    var why = new VoteRefusal(EXECUTION_FAILED, "insufficient funds");

    assertThat(PlanChecks.checkResult(LEG, List.of(), new Failed(why))).contains(why);
  }

  @Test
  void refusesWritesThatCannotReachAParticipant() {
    var binary = new MailboxMessage(PING.header().withLabel(Bytes.fromHex("ff")), Bytes.EMPTY);

    assertCause(toRun(List.of(), message(A, STRANGER, "X", "01")), WRITE_TO_NON_PARTICIPANT);
    assertCause(toRun(List.of(), message(A, A, "X", "01")), WRITE_TO_NON_PARTICIPANT);
    assertCause(toRun(List.of(), binary), LABEL_NOT_UTF8);
    assertCause(toRun(List.of(), tooLarge(PING)), OVER_BUDGET);
  }

  @Test
  void namesTheMissingMessageOfALeg() {
    assertThat(toMissingMessage(List.of(PING), PONG.header()))
        .contains(VoteRefusal.waitingFor(PONG.header()));
  }

  @Test
  void aMissingMessageThatCannotComeOrWasDeliveredIsAFailure() {
    assertCause(
        toMissingMessage(List.of(), PONG.header().withLabel(Bytes.fromHex("ff"))), LABEL_NOT_UTF8);
    assertCause(
        toMissingMessage(List.of(), message(STRANGER, A, "X", "01").header()), EXECUTION_FAILED);
    assertCause(toMissingMessage(List.of(PONG), PONG.header()), EXECUTION_FAILED);
  }

  private static Optional<VoteRefusal> toPlan(List<MailboxMessage> plan) {
    return PlanChecks.checkPlan(new TreeSet<>(List.of(A, B, C)), plan);
  }

  /** The leg writes those of the events that come from A, and reads the others. */
  private static Optional<VoteRefusal> toRun(List<MailboxMessage> plan, MailboxMessage... events) {
    var accesses = new ArrayList<MailboxAccess>();
    for (var event : events) {
      accesses.add(event.header().source().equals(A) ? new Written(event) : new Consumed(event));
    }
    return PlanChecks.checkResult(LEG, plan, new Succeeded(accesses));
  }

  private static Optional<VoteRefusal> toMissingMessage(
      List<MailboxMessage> plan, MailboxHeader header) {
    return PlanChecks.checkResult(LEG, plan, new MissingMessage(header, List.of()));
  }

  private static void assertCause(Optional<VoteRefusal> refusal, VoteRefusal.Cause cause) {
    assertThat(refusal).map(VoteRefusal::cause).contains(cause);
  }

  private static void assertLeavesPlan(Optional<VoteRefusal> refusal) {
    assertCause(refusal, EXECUTION_FAILED);
    assertThat(refusal.orElseThrow().detail()).startsWith(MessageChecks.MUST_REPEAT);
  }

  private static MailboxMessage tooLarge(MailboxMessage like) {
    return new MailboxMessage(like.header(), Bytes.of(new byte[InboxLimits.MAX_BYTES]));
  }

  private static MailboxMessage message(ChainId from, ChainId to, String label, String data) {
    var contract = Address.fromHex("11".repeat(20));
    var header =
        new MailboxHeader(
            from, to, contract, contract, Hash32.ZERO, Bytes.of(label.getBytes(UTF_8)));
    return new MailboxMessage(header, Bytes.fromHex(data));
  }
}
