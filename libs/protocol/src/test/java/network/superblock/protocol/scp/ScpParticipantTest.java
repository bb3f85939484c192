package network.superblock.protocol.scp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.HEAD_MOVED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.LABEL_NOT_UTF8;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OVER_BUDGET;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.WRITE_TO_NON_PARTICIPANT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Scenario;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Step;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxFold;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.UnreadMessages;
import network.superblock.protocol.message.vote.CircMessage;
import network.superblock.protocol.message.vote.MessageVersion;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.ParticipantState.AwaitingMessage;
import network.superblock.protocol.scp.ParticipantState.Executed;
import network.superblock.protocol.scp.ParticipantState.Executing;
import network.superblock.protocol.scp.ParticipantState.Refused;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import org.junit.jupiter.api.Test;

/** One instance of an xT of chains A, B and C, from the side of A. */
class ScpParticipantTest {

  private static final ChainId A = new ChainId(77777);
  private static final ChainId B = new ChainId(88888);
  private static final ChainId C = new ChainId(99999);
  private static final ChainId STRANGER = new ChainId(5);

  private static final InstanceId INSTANCE = new InstanceId(new Slot(7), new SequenceNumber(0));
  private static final XtId XT = new XtId(Hash32.fromHex("ab".repeat(32)));
  private static final Leg LEG =
      new Leg(INSTANCE, XT, A, new TreeSet<>(List.of(B, C)), List.of(Bytes.fromHex("0201")));

  private static final MailboxMessage PING = message(A, B, "PING", "aa");
  private static final MailboxMessage PONG = message(B, A, "PONG", "bb");
  private static final MailboxMessage PING2 = message(A, B, "PING2", "cc");
  private static final MailboxMessage PONG2 = message(B, A, "PONG2", "dd");

  private interface Event
      extends Function<ParticipantState.Running, Step<ParticipantState, CircMessage>> {}

  @Test
  void comesToTheDigestsOfWhatItWroteAndRead() {
    started()
        .when(succeeded(new Written(PING)))
        .then(circ(PING))
        .where(s ->
            assertThat(Digests.of(List.of(((Executed) s).accesses())).byPeer())
                .containsOnlyKeys(B)
                .containsEntry(B, List.of(new MailboxDigest(fold(PING), Hash32.ZERO))));
  }

  @Test
  void waitsForAMissingMessageAndExecutesAgainWithIt() {
    started()
        .when(missing(PONG, PING))
        .then(circ(PING))
        .endsIn(AwaitingMessage.class)
        .when(arrival(PONG))
        .where(executes(PONG))
        .when(succeeded(new Written(PING), new Consumed(PONG)))
        .thenNothing()
        .endsIn(Executed.class);
  }

  @Test
  void goesBackAndForthToAnyDepth() {
    started()
        .when(missing(PONG, PING))
        .when(arrival(PONG))
        .when(missing(PONG2, PING, PING2))
        .then(new CircMessage(XT, PING2, new MessageVersion(0, 1)))
        .when(arrival(PONG2))
        .where(executes(PONG, PONG2));
  }

  @Test
  void usesMessagesThatCameBeforeTheyWereAskedFor() {
    startedWith(UnreadMessages.EMPTY.with(PONG))
        .where(executes())
        .when(arrival(PONG2))
        .when(missing(PONG))
        .where(executes(PONG))
        .when(missing(PONG2))
        .where(executes(PONG, PONG2));
  }

  @Test
  void matchesMessagesByAllSixHeaderFieldsAndKeepsTheFirstOfTwo() {
    started()
        .when(missing(PONG))
        .when(arrival(PONG2))
        .when(arrival(message(C, A, "PONG", "bb")))
        .endsIn(AwaitingMessage.class)
        .when(arrival(PONG))
        .when(arrival(message(B, A, "PONG2", "ffff")))
        .when(missing(PONG2))
        .where(executes(PONG, PONG2));
  }

  @Test
  void ignoresMessagesOfNonParticipantsAndForOthers() {
    startedWith(
            UnreadMessages.EMPTY
                .with(message(STRANGER, A, "X", "01"))
                .with(message(B, C, "X", "01")))
        .when(arrival(message(STRANGER, A, "PONG", "bb")))
        .endsIn(new Executing(LEG, LegMessages.NONE));
  }

  @Test
  void executesAgainOnANewHeadAndSendsNothingTwice() {
    started()
        .when(missing(PONG, PING))
        .when(ScpParticipantTest::headMoves)
        .where(executes())
        .when(missing(PONG, PING))
        .thenNothing()
        .when(arrival(PONG))
        .when(succeeded(new Written(PING), new Consumed(PONG)))
        .when(ScpParticipantTest::headMoves)
        .where(executes(PONG));
  }

  @Test
  void refusesToTakeBackWhatItHasSent() {
    var other = message(A, B, "PING", "ee");
    var sent =
        started().when(succeeded(new Written(PING))).when(ScpParticipantTest::headMoves).state();
    assertRefused(sent, succeeded(new Written(other)), HEAD_MOVED);
    assertRefused(sent, missing(PONG, other), HEAD_MOVED);
    assertRefused(sent, succeeded(), HEAD_MOVED);
  }

  @Test
  void refusesALegThatNowReadsTheAnswerBeforeItAsks() {
    var answered = started().when(missing(PONG, PING)).when(arrival(PONG)).state();

    assertRefused(answered, succeeded(new Consumed(PONG), new Written(PING)), HEAD_MOVED);
  }

  @Test
  void refusesALegThatLeavesUnreadWhatItAskedFor() {
    var asked = startedWith(UnreadMessages.EMPTY.with(PONG)).when(missing(PONG)).state();
    assertRefused(asked, succeeded(), HEAD_MOVED);
  }

  @Test
  void refusesALegThatFails() {
    var why = new VoteRefusal(EXECUTION_FAILED, "insufficient funds");
    started().when(ended(new Failed(why))).endsIn(new Refused(LEG, why));
  }

  @Test
  void refusesWritesThatCannotReachAParticipant() {
    var binary = new MailboxMessage(header(A, B, Bytes.fromHex("ff")), Bytes.EMPTY);
    var huge = new MailboxMessage(PING.header(), Bytes.of(new byte[InboxLimits.MAX_BYTES]));
    var start = started().state();
    assertRefused(
        start, missing(PONG, PING, message(A, STRANGER, "X", "01")), WRITE_TO_NON_PARTICIPANT);
    assertRefused(
        start, succeeded(new Written(message(A, A, "X", "01"))), WRITE_TO_NON_PARTICIPANT);
    assertRefused(start, succeeded(new Written(binary)), LABEL_NOT_UTF8);
    assertRefused(start, succeeded(new Written(huge)), OVER_BUDGET);
  }

  @Test
  void refusesToWaitForWhatCannotCome() {
    var binary = new MailboxMessage(header(B, A, Bytes.fromHex("ff")), Bytes.EMPTY);
    assertRefused(started().state(), missing(binary), LABEL_NOT_UTF8);
    assertRefused(started().state(), missing(message(STRANGER, A, "X", "01")), EXECUTION_FAILED);
  }

  @Test
  void doesNotExecuteForEverForAContractThatOnlyPretendsToMissAMessage() {
    var delivered = startedWith(UnreadMessages.EMPTY.with(PONG)).when(missing(PONG)).state();
    assertRefused(delivered, missing(PONG), EXECUTION_FAILED);
  }

  @Test
  void neverDeliversMoreBytesThanBeginCanTake() {
    var huge = new MailboxMessage(PONG.header(), Bytes.of(new byte[InboxLimits.MAX_BYTES]));
    var early = startedWith(UnreadMessages.EMPTY.with(huge)).state();
    var late = started().when(missing(PONG)).when(arrival(huge)).state();

    assertThat(late).satisfies(executes());
    assertRefused(early, missing(PONG), OVER_BUDGET);
    assertRefused(late, missing(PONG), OVER_BUDGET);
  }

  @Test
  void neitherSendsNorDeliversMoreMessagesThanBeginCanTake() {
    var leg = started();
    var written = new ArrayList<MailboxMessage>(List.of(PING));
    for (var i = 0; i < InboxLimits.MAX_MESSAGES; i++) {
      var next = message(B, A, "M" + i, "01");
      leg = leg.when(missing(next)).when(arrival(next));
      written.add(message(A, B, "M" + i, "01"));
    }

    assertRefused(leg.state(), missing(PONG), OVER_BUDGET);
    assertRefused(
        started().state(), ended(new MissingMessage(PONG.header(), written)), OVER_BUDGET);
  }

  @Test
  void keepsTheBytesThatAnHonestPeerMaySendAndNoMore() {
    var large = "00".repeat(InboxLimits.MAX_BYTES - 2);
    var leg = started();
    for (var i = 0; i < 4; i++) {
      leg = leg.when(arrival(message(B, A, "M" + i, large)));
    }
    leg = leg.when(arrival(message(C, A, "M0", large)));

    assertThat(((Executing) leg.state()).exchange().arrived().messages().keySet())
        .extracting(MailboxHeader::source)
        .containsExactly(B, B, C);
  }

  @Test
  void doesNotPileUpBytesAtAPeerOverSeveralExecutions() {
    var large = "00".repeat(InboxLimits.MAX_BYTES / 2);
    var sent = started().when(missing(PONG, message(A, B, "M0", large))).state();

    assertRefused(sent, missing(PONG, message(A, B, "M1", large)), HEAD_MOVED);
  }

  private static void assertRefused(ParticipantState state, Event event, VoteRefusal.Cause cause) {
    var step = event.apply((ParticipantState.Running) state);
    assertThat(step.state())
        .isInstanceOfSatisfying(
            Refused.class, refused -> assertThat(refused.refusal().cause()).isEqualTo(cause));
    assertThat(step.effects()).isEmpty();
  }

  private static Scenario<ParticipantState, Event, CircMessage> started() {
    return startedWith(UnreadMessages.EMPTY);
  }

  private static Scenario<ParticipantState, Event, CircMessage> startedWith(
      UnreadMessages arrived) {
    ParticipantState.Running start = ScpParticipant.start(LEG);
    for (var message : arrived.messages().values()) {
      start = ScpParticipant.receive(start, message, MessageVersion.FIRST);
    }
    return Scenario.given((s, event) -> event.apply((ParticipantState.Running) s), Step.to(start));
  }

  private static Consumer<ParticipantState> executes(MailboxMessage... delivered) {
    return state ->
        assertThat(((Executing) state).exchange().delivered()).containsExactly(delivered);
  }

  private static Event arrival(MailboxMessage message) {
    return s -> Step.to(ScpParticipant.receive(s, message, MessageVersion.FIRST));
  }

  private static Event succeeded(MailboxAccess... accesses) {
    return ended(new Succeeded(List.of(accesses)));
  }

  private static Event missing(MailboxMessage wanted, MailboxMessage... written) {
    return ended(new MissingMessage(wanted.header(), List.of(written)));
  }

  private static CircMessage circ(MailboxMessage message) {
    return new CircMessage(XT, message);
  }

  private static Hash32 fold(MailboxMessage... messages) {
    return Stream.of(messages).reduce(Hash32.ZERO, MailboxFold::fold, (_, last) -> last);
  }

  private static MailboxMessage message(ChainId from, ChainId to, String label, String data) {
    return new MailboxMessage(
        header(from, to, Bytes.of(label.getBytes(UTF_8))), Bytes.fromHex(data));
  }

  private static MailboxHeader header(ChainId from, ChainId to, Bytes label) {
    return new MailboxHeader(
        from,
        to,
        Address.fromHex("11".repeat(20)),
        Address.fromHex("22".repeat(20)),
        Hash32.ZERO,
        label);
  }

  private static Event ended(SimulationResult result) {
    return s -> ScpParticipant.executed(s, result, false);
  }

  private static Step<ParticipantState, CircMessage> headMoves(ParticipantState.Running leg) {
    return Step.to(ScpParticipant.again(leg));
  }
}
