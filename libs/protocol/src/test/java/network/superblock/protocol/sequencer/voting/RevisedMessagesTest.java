package network.superblock.protocol.sequencer.voting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.protocol.sequencer.TestRollup.PEER;
import static network.superblock.protocol.sequencer.TestRollup.US;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.DoneReport;
import network.superblock.protocol.message.IdleReport;
import network.superblock.protocol.message.IdleReport.Counts;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CircMessage;
import network.superblock.protocol.message.vote.MessageVersion;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.protocol.sequencer.TestRollup;
import network.superblock.protocol.sequencer.api.SequencerInput;
import network.superblock.protocol.sequencer.client.ClientCommand;
import network.superblock.protocol.sequencer.client.TopXt;
import org.junit.jupiter.api.Test;

/**
 * The rules of docs/protocol.md, "Revised messages". The xTs x and y each send a request and wait
 * for its answer. The request of y holds a counter.
 */
class RevisedMessagesTest {

  private static final XtId X = TestRollup.xt("x").id();
  private static final XtId Y = TestRollup.xt("y").id();

  private final TestRollup rollup = TestRollup.inStep();
  private final InstanceId instance;
  private int counter = 1;
  private boolean readsFirst;

  /** The leg of y lists these writes when it misses a message. A contract can forge that list. */
  private Optional<List<MailboxMessage>> forgedWrites = Optional.empty();

  RevisedMessagesTest() {
    rollup.client.execution = this::execute;
    rollup.startBundle(false, "x", "y");
    instance = rollup.lastSent(CircBatch.class).instance();
  }

  @Test
  void sendsAChangedMessageAgainAndVotesWhenThePeerIsDoneWithIt() {
    answerBothAsTheCounterMoves();

    assertThat(rollup.lastSent(CircBatch.class).messages())
        .containsExactly(new CircMessage(Y, request(2), new MessageVersion(1, 0)));
    report(new ChainId(3), 1);
    assertThat(ballots()).as("only the peer's report counts").isEmpty();

    report(PEER, 1);
    assertThat(ballots()).hasExactlyElementsOfTypes(Ballot.Commit.class);
  }

  @Test
  void aReportOnAnEarlierRoundIsNotEnough() {
    answerBothAsTheCounterMoves();
    counter++;
    receive(answerOfY(1, 1, 7));

    report(PEER, 1);
    assertThat(ballots()).isEmpty();

    report(PEER, 2);
    assertThat(inboxOfYInTheBlock()).containsExactly(answer(7));
  }

  @Test
  void withdrawsItsVoteForARevisionAndReportsOnlyAfterTheRelease() {
    answerBoth();
    rollup.sent.clear();

    receive(answerOfY(1, 1, 7));
    receive(answerOfY(2, 1, 8));
    assertThat(rollup.sent).hasExactlyElementsOfTypes(VoteWithdrawn.class);

    rollup.release();
    assertThat(rollup.lastSent(DoneReport.class)).isEqualTo(new DoneReport(instance, US, PEER, 2));
    assertThat(inboxOfYInTheBlock()).containsExactly(answer(8));
  }

  /** The peer has voted on the old version, and then sent a new one to get it into the block. */
  @Test
  void aCommitThatBeatsTheWithdrawalRunsWhatWasVotedFor() {
    answerBoth();

    receive(answerOfY(1, 1, 7));

    assertThat(inboxOfYInTheBlock()).containsExactly(answer(0));
  }

  @Test
  void anOlderVersionThatComesLateChangesNothing() {
    receive(new CircMessage(X, answer(0)), answerOfY(1, 1, 7));

    receive(answerOfY(0, 1, 0));

    assertThat(rollup.sent).noneMatch(VoteWithdrawn.class::isInstance);
    assertThat(inboxOfYInTheBlock()).containsExactly(answer(7));
  }

  @Test
  void aPeerCannotMakeItVoteForEver() {
    answerBoth();

    for (var i = 0; i < 20; i++) {
      var header = answer(0).header().withLabel(Bytes.of((byte) i));
      receive(
          new CircMessage(Y, new MailboxMessage(header, Bytes.EMPTY), new MessageVersion(1, 0)));
      rollup.release();
    }

    assertThat(ballots()).hasSize(8);
  }

  @Test
  void aNewBlockMayReviseAMessageToo() {
    answerBoth();

    counter++;
    rollup.blockDue();
    rollup.release();

    assertThat(rollup.lastSent(CircBatch.class).messages())
        .map(CircMessage::message)
        .containsExactly(request(2));
    assertThat(ballots()).hasSize(1);
  }

  @Test
  void blamesALegWhoseMessageKeepsChanging() {
    answerBothAsTheCounterMoves();

    counter++;
    receive(answerOfY(1, 1, 1));
    assertThat(ballots()).isEmpty();
    counter++;
    receive(answerOfY(2, 1, 2));

    assertBlamesY(Cause.HEAD_MOVED);
  }

  /** Each leg sends the answer to the leg before it, so no message changes more than once. */
  @Test
  void blamesALegThatAChangeReachesOnlyAfterManyTrials() {
    var names = List.of("a", "b", "c", "d", "e", "f");
    var ids = names.stream().map(name -> TestRollup.xt(name).id()).toList();
    var row = TestRollup.inStep();
    var lastAnswer = new AtomicInteger();
    row.client.execution =
        xt -> {
          var request = request(xt.leg().xt().equals(ids.getFirst()) ? 7 : lastAnswer.get());
          if (xt.inbox().isEmpty()) {
            return new MissingMessage(answer(0).header(), List.of(request));
          }
          lastAnswer.set(xt.inbox().getFirst().data().get(0));
          return new Succeeded(List.of(new Written(request), new Consumed(xt.inbox().getFirst())));
        };
    row.startBundle(false, names.toArray(String[]::new));

    for (var trip = 0; trip <= BundleLegs.MAX_REVISING_TRIALS; trip++) {
      assertThat(row.sent).noneMatch(Vote.class::isInstance);
      var requests = row.lastSent(CircBatch.class);
      var echoes =
          requests.messages().stream()
              .map(circ ->
                  new CircMessage(
                      circ.xt(),
                      answer(circ.message().data().get(0)),
                      new MessageVersion(circ.version().round(), 1)))
              .toList();
      row.on(new SequencerInput.CircReceived(new CircBatch(requests.instance(), echoes)));
    }

    var abort = (Ballot.Abort) row.lastSent(Vote.class).ballot();
    assertThat(abort.refusal().cause()).isEqualTo(Cause.HEAD_MOVED);
    assertThat(abort.blamed()).containsExactly(ids.get(4));
  }

  /** Behind x, the leg reads the answer first. The peer still answers only after the request. */
  @Test
  void messagesThatJustifyEachOtherNeverGetAVote() {
    readsFirst = true;
    receive(new CircMessage(X, answer(0)));

    for (var round = 0; round <= MessageVersion.MAX_ROUND; round++) {
      assertThat(ballots()).isEmpty();
      var request = rollup.lastSent(CircBatch.class).messages().getLast().version();
      receive(answerOfY(round, request.depth() + 1, 0));
      if (round > 0) {
        report(PEER, round);
      }
    }

    assertBlamesY(Cause.HEAD_MOVED);
  }

  @Test
  void aNewVersionThatIsTooLargeIsNotDelivered() {
    answerBothAsTheCounterMoves();
    var huge =
        new MailboxMessage(answer(0).header(), Bytes.of(new byte[InboxLimits.MAX_BYTES + 1]));

    receive(new CircMessage(Y, huge, new MessageVersion(1, 1)));

    assertBlamesY(Cause.OVER_BUDGET);
  }

  @Test
  void noMessageFollowsTheDeepestOne() {
    readsFirst = true;

    receive(new CircMessage(X, answer(0)), answerOfY(0, MessageVersion.MAX_DEPTH, 0));

    assertBlamesY(Cause.OVER_BUDGET);
  }

  @Test
  void theLeaderSeesANewVersionThatIsUnderWay() {
    answerBothAsTheCounterMoves();

    rollup.advance(TestRollup.IDLE_PATIENCE);

    assertThat(rollup.lastSent(IdleReport.class).towards(PEER)).isEqualTo(new Counts(3, 2));
  }

  /** Each entry would get the next round, and there is no round 3. */
  @Test
  void aForgedMissCannotWriteOneMessageManyTimes() {
    forgedWrites = Optional.of(List.of(request(2), request(3), request(4), request(5)));

    receive(new CircMessage(X, answer(0)));

    assertBlamesY(Cause.EXECUTION_FAILED);
  }

  /** The peer would drop a message, and the leader would take that one to be under way. */
  @Test
  void aLegSendsNoMoreMessagesInAllItsTrialsThanThePeerKeeps() {
    forgedWrites = Optional.of(numbered(request(0), InboxLimits.MAX_MESSAGES));

    receive(new CircMessage(X, answer(0)));

    assertBlamesY(Cause.HEAD_MOVED);
  }

  @Test
  void keepsNoMoreMessagesOfAPeerThanALegCanRead() {
    receive(
        numbered(answer(0), CircBatch.MAX_MESSAGES).stream()
            .map(message -> new CircMessage(Y, message))
            .toArray(CircMessage[]::new));

    rollup.advance(TestRollup.IDLE_PATIENCE);

    assertThat(rollup.lastSent(IdleReport.class).towards(PEER).received())
        .isEqualTo(InboxLimits.MAX_MESSAGES);
  }

  /** The leg would change its answer, and the rollup would call that the leg's own fault. */
  @Test
  void anXtThatRunsAloneTakesNoRevision() {
    var alone = TestRollup.inStep();
    alone.client.execution = this::execute;
    alone.start("y");

    for (var version : List.of(answerOfY(0, 1, 0), answerOfY(1, 1, 7))) {
      alone.on(
          new SequencerInput.CircReceived(new CircBatch(alone.instanceOf("y"), List.of(version))));
    }

    assertThat(alone.lastSent(Vote.class).ballot()).isInstanceOf(Ballot.Commit.class);
    assertThat(alone.sent).noneMatch(VoteWithdrawn.class::isInstance);
  }

  private static List<MailboxMessage> numbered(MailboxMessage like, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> like.header().withLabel(Bytes.of(Integer.toString(i).getBytes(UTF_8))))
        .map(header -> new MailboxMessage(header, like.data()))
        .toList();
  }

  private SimulationResult execute(TopXt xt) {
    var isY = xt.leg().xt().equals(Y);
    var request = request(isY ? counter : 1);
    if (xt.inbox().isEmpty()) {
      return new MissingMessage(
          answer(0).header(), forgedWrites.filter(_ -> isY).orElse(List.of(request)));
    }
    var accesses = List.of(new Written(request), new Consumed(xt.inbox().getFirst()));
    return new Succeeded(List.copyOf(isY && readsFirst ? accesses.reversed() : accesses));
  }

  private void answerBothAsTheCounterMoves() {
    counter++;
    answerBoth();
  }

  private void answerBoth() {
    receive(new CircMessage(X, answer(0)), answerOfY(0, 1, 0));
  }

  private static CircMessage answerOfY(int round, int depth, int data) {
    return new CircMessage(Y, answer(data), new MessageVersion(round, depth));
  }

  private void receive(CircMessage... messages) {
    rollup.on(new SequencerInput.CircReceived(new CircBatch(instance, List.of(messages))));
  }

  private void report(ChainId from, int revisions) {
    rollup.on(new SequencerInput.CircReceived(new DoneReport(instance, from, US, revisions)));
  }

  private List<Ballot> ballots() {
    return rollup.sent.stream()
        .filter(Vote.class::isInstance)
        .map(Vote.class::cast)
        .map(Vote::ballot)
        .toList();
  }

  private List<MailboxMessage> inboxOfYInTheBlock() {
    rollup.commitBundle(instance, "x", "y");
    rollup.holdClient();
    rollup.blockDue();
    return ((ClientCommand.Build) rollup.heldCommand()).top().getLast().inbox();
  }

  private void assertBlamesY(Cause cause) {
    var abort = (Ballot.Abort) ballots().getFirst();
    assertThat(abort.refusal().cause()).isEqualTo(cause);
    assertThat(abort.blamed()).containsExactly(Y);
  }

  private static MailboxMessage request(int data) {
    return message(US, PEER, data);
  }

  private static MailboxMessage answer(int data) {
    return message(PEER, US, data);
  }

  private static MailboxMessage message(ChainId from, ChainId to, int data) {
    var contract = Address.fromHex("11".repeat(20));
    return new MailboxMessage(
        new MailboxHeader(from, to, contract, contract, Hash32.ZERO, Bytes.EMPTY),
        Bytes.of((byte) data));
  }
}
