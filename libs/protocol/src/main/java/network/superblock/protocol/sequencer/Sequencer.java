package network.superblock.protocol.sequencer;

import static network.superblock.protocol.message.VoteRefusal.Cause.NODE_UNAVAILABLE;
import static network.superblock.protocol.message.VoteRefusal.Cause.RECOVERING;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotOpening;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.AdoptCandidate;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.sequencer.BundleParticipation.Inherited;
import network.superblock.protocol.sequencer.BundleParticipation.Taken;
import network.superblock.protocol.sequencer.BundleParticipation.Unanswered;
import network.superblock.protocol.sequencer.BundleParticipation.Unvoted;
import network.superblock.protocol.sequencer.BundleParticipation.Voted;
import network.superblock.protocol.sequencer.BundleParticipation.Withdrawn;
import network.superblock.protocol.sequencer.ClientAnswer.Built;
import network.superblock.protocol.sequencer.ClientAnswer.Failed;
import network.superblock.protocol.sequencer.ClientAnswer.HeadIs;
import network.superblock.protocol.sequencer.ClientAnswer.TopRefused;
import network.superblock.protocol.sequencer.ClientOrder.Build;
import network.superblock.protocol.sequencer.SequencerEffect.HeadMoved;
import network.superblock.protocol.sequencer.SequencerEffect.Report;
import network.superblock.protocol.sequencer.SequencerEffect.Send;
import network.superblock.protocol.sequencer.SequencerInput.BlockDue;
import network.superblock.protocol.sequencer.SequencerInput.BlockFetched;
import network.superblock.protocol.sequencer.SequencerInput.CircReceived;
import network.superblock.protocol.sequencer.SequencerInput.ClaimRead;
import network.superblock.protocol.sequencer.SequencerInput.ClientAnswered;
import network.superblock.protocol.sequencer.SequencerInput.HistoryRead;
import network.superblock.protocol.sequencer.SequencerInput.NextBlockPlanned;
import network.superblock.protocol.sequencer.SequencerInput.OwnRecordRead;
import network.superblock.protocol.sequencer.SequencerInput.SlotRecordRead;
import network.superblock.protocol.sequencer.SequencerInput.Ticked;
import network.superblock.protocol.sequencer.SequencerInput.VerdictRead;
import network.superblock.protocol.sequencer.SequencerState.BuildingFree;
import network.superblock.protocol.sequencer.SequencerState.BuildingLocked;
import network.superblock.protocol.sequencer.SequencerState.Ready;
import network.superblock.protocol.sequencer.SequencerState.Submission;
import network.superblock.protocol.sequencer.SequencerState.WaitReason;
import network.superblock.protocol.sequencer.SequencerState.Waiting;

/**
 * One rollup's sequencer. It takes one input after the other and says what must be done; it has no
 * clock and does no I/O. Confined to one thread. See docs/protocol.md, Q1 to Q10.
 */
public final class Sequencer {

  /** The leader writes at least once a slot, and may be this late. */
  private static final Duration LATENESS = Duration.ofSeconds(3);

  private record When(SequencerState state, SequencerInput input) {}

  private final SequencerRules rules;
  private final SequencerElection election;
  private final EarlierVotes history = new EarlierVotes();
  private final XtVoting voting;
  private final OutstandingXts outstanding;
  private final RollupBlocks blocks;
  private final EarlyMessages early = new EarlyMessages();
  private final CurrentOrder client = new CurrentOrder();
  private final List<SequencerEffect> effects = new ArrayList<>();
  private SequencerState state = new Waiting(WaitReason.READING);
  private Optional<SlotOpening> opening = Optional.empty();
  private Instant heardAt = Instant.MIN;
  private boolean hasTrialFailed;
  private Optional<Instant> wakeAt = Optional.empty();

  /**
   * Starts from the execution client's head and that block's timestamp. It makes blocks at once,
   * and sends them after it has read the topics.
   */
  public Sequencer(SequencerRules rules, BlockRef head, Instant timestamp) {
    this.rules = rules;
    this.election = new SequencerElection(rules);
    this.voting = new XtVoting(rules.chain(), this::send);
    this.outstanding = new OutstandingXts(rules.chain());
    this.blocks = new RollupBlocks(rules, head, timestamp);
  }

  /** Takes an input and returns the effects, in the order in which to carry them out. */
  public List<SequencerEffect> on(SequencerInput input, Instant now) {
    if (election.isLost()) {
      return List.of();
    }
    var before = blocks.head();
    state = next(input, now);
    if (!blocks.head().equals(before) && blocks.head().number().compareTo(before.number()) <= 0) {
      effects.add(new Report(new SequencerAlert.BlocksReplaced(before, blocks.head())));
    }
    if (blocks.next().takeMove()) {
      state = headMoved(now);
    }
    if (!election.isLost()) {
      advance(now);
    }
    wakeAt = election.isLost() ? Optional.empty() : nextAlarm(now);
    var todo = List.copyOf(effects);
    effects.clear();
    return todo;
  }

  /** Returns when it needs the next {@link SequencerInput.Ticked}, if it needs one. */
  public Optional<Instant> wakeAt() {
    return wakeAt;
  }

  public SequencerStatus status(Instant now) {
    return new SequencerStatus(
        state,
        blocks.head(),
        blocks.next().timestamp(),
        outOfStep(now),
        outstanding.ids(),
        blocks.countKeptBack(maySend()));
  }

  private Optional<String> outOfStep(Instant now) {
    if (election.isLost()) {
      return Optional.of("another process is the rollup's sequencer");
    }
    if (state instanceof Waiting(var reason)) {
      return Optional.of(reason.text());
    }
    return heardAt.isBefore(now.minus(rules.schedule().duration()).minus(LATENESS))
        ? Optional.of("the publisher is silent since " + heardAt)
        : Optional.empty();
  }

  private SequencerState next(SequencerInput input, Instant now) {
    if (input instanceof SlotRecordRead) {
      heardAt = now;
    }
    return switch (new When(state, input)) {
      // After a start
      case When(_, SlotRecordRead(var record)) when isReading() -> remember(record);
      case When(_, OwnRecordRead e) when isReading() -> remember(e);
      case When(_, HistoryRead _) when isReading() -> {
        effects.add(election.claim(now));
        yield state;
      }
      case When(_, ClaimRead e) -> {
        election.read(e, now).ifPresent(effects::add);
        yield election.isHeld() && isReading() ? join() : state;
      }

      // Q1, Q1b
      case When(_, SlotRecordRead(Opens r)) when isLater(r.slot()) -> open(r.opening());

      // Q2
      case When(Ready _, SlotRecordRead(StartSc r)) when startsHere(r) -> {
        var legs = BundleLegs.start(r, rules.chain(), now, rules.schedule().scpTimer());
        yield new BuildingLocked(
            new Unvoted(legs.receiving(early.take(r.instance())), VoteNumber.NONE));
      }
      case When(Waiting s, SlotRecordRead(StartSc r)) when startsHere(r) -> {
        var why = new Vote.Ballot.Abort(new VoteRefusal(RECOVERING, s.reason().text()));
        voting.refuse(r.instance(), r.bundle().firstId(), VoteNumber.NONE, why);
        yield s;
      }

      // Executing a leg
      case When(BuildingLocked(Taken participation), CircReceived(var circ))
          when circ.instance().equals(participation.instance()) ->
          new BuildingLocked(participation.with(participation.legs().receiving(circ.messages())));
      case When(_, CircReceived(var circ)) when outstanding.isOpen(circ.instance()) -> {
        early.add(circ);
        yield state;
      }

      // Q5: the xT joins the draft, or the candidate block takes the place of blocks kept back
      case When(BuildingLocked(var participation), SlotRecordRead(Decided r))
          when isOf(participation, r) -> {
        if (participation instanceof Voted voted && r.decision().isCommit()) {
          blocks.next().commit(voted.legs().top());
        }
        outstanding.read(r);
        yield ready();
      }
      case When(_, SlotRecordRead(Decided r)) when commitsHere(r) -> {
        outstanding.read(r);
        yield state;
      }

      // Q7
      case When(BuildingLocked(Voted participation), BlockDue(var attributes))
          when blocks.next().awaits(attributes) -> {
        blocks.next().start(attributes, withheld(), now);
        yield new BuildingLocked(
            voting.withdraw(participation, now.plus(SequencerRules.ANSWER_PATIENCE)));
      }
      // Q6
      case When(_, BlockDue(var attributes)) when blocks.next().awaits(attributes) -> {
        blocks.next().start(attributes, withheld(), now);
        yield state;
      }
      case When(_, NextBlockPlanned(var attributes)) -> {
        blocks.next().plan(attributes);
        yield state;
      }

      // Q7, Q8
      case When(BuildingLocked(Withdrawn participation), SlotRecordRead(VoteReleased r))
          when answers(participation, r) ->
          new BuildingLocked(
              new Unvoted(participation.legs().toExecuteAgain(), participation.number()));
      case When(BuildingLocked(Inherited participation), SlotRecordRead(VoteReleased r))
          when answers(participation, r) -> {
        var why =
            new Vote.Ballot.Abort(new VoteRefusal(RECOVERING, "the sequencer was started again"));
        yield new BuildingLocked(
            voting.refuse(
                participation.instance(), participation.xt(), participation.number(), why));
      }

      // Submission
      case When(_, SlotRecordRead(RequestSeal r)) -> {
        outstanding.seal(r.slot());
        yield settled();
      }
      case When(_, VerdictRead(Accepted v)) -> {
        blocks.accept(v.head().ref(), this::send);
        outstanding.accept(v.xts());
        yield settled();
      }

      // Q10: an earlier block is lost or was rejected, so this verdict says nothing of the block
      case When(_, VerdictRead(Rejected v))
          when v.reason().equals(BlockFault.WRONG_PARENT.label()) -> {
        blocks.noteGap();
        yield state;
      }
      // Q9
      case When(_, VerdictRead(Rejected v)) -> {
        effects.add(new Report(new SequencerAlert.BlockRejected(v)));
        outstanding.reject(v.block());
        blocks.reject(v.block(), outstanding);
        yield settled();
      }

      case When(_, ClientAnswered e) ->
          client.answered(e).map(o -> answered(o, e, now)).orElse(state);
      case When(_, BlockFetched(var block)) -> {
        blocks.know(block);
        yield state;
      }

      // Late, repeated and foreign inputs change nothing.
      case When(_, SlotRecordRead(LeaderClaim _)),
          When(_, SlotRecordRead(Opens _)),
          When(_, SlotRecordRead(StartSc _)),
          When(_, SlotRecordRead(VoteReleased _)),
          When(_, SlotRecordRead(Decided _)),
          When(_, SlotRecordRead(AdoptCandidate _)),
          When(_, SlotRecordRead(SlotClosed _)),
          When(_, VerdictRead(CandidateAccepted _)),
          When(_, CircReceived _),
          When(_, OwnRecordRead _),
          When(_, HistoryRead _),
          When(_, BlockDue _),
          When(_, Ticked _) ->
          state;
    };
  }

  private boolean isReading() {
    return state instanceof Waiting(var reason) && reason == WaitReason.READING;
  }

  private boolean isLater(Slot slot) {
    return opening.isEmpty() || slot.isAfter(opening.get().slot());
  }

  private boolean startsHere(StartSc start) {
    return start.bundle().concerns(rules.chain()) && outstanding.isOpen(start.instance());
  }

  private boolean commitsHere(Decided end) {
    return end.decision() instanceof Decision.Commit(var votes)
        && votes.containsKey(rules.chain())
        && outstanding.isOpen(end.instance());
  }

  private static boolean isOf(BundleParticipation participation, Decided end) {
    return participation.instance().equals(end.instance());
  }

  private boolean answers(Unanswered participation, VoteReleased release) {
    return release.chain().equals(rules.chain())
        && release.instance().equals(participation.instance())
        && release.number().equals(participation.number());
  }

  private SequencerState remember(SlotRecord record) {
    switch (record) {
      case Opens r -> {
        opening = Optional.of(r.opening());
        outstanding.read(r.opening());
        if (r.opening().headOf(rules.chain()).isPresent()) {
          election.repeat().ifPresent(effects::add);
        }
      }
      case StartSc r when startsHere(r) -> history.start(r.instance(), r.bundle().firstId());
      case Decided r -> {
        history.decide(r.instance());
        if (commitsHere(r)) {
          outstanding.read(r);
        }
      }
      case RequestSeal r -> outstanding.seal(r.slot());
      case LeaderClaim _, StartSc _, VoteReleased _, AdoptCandidate _, SlotClosed _ -> {}
    }
    return state;
  }

  private SequencerState remember(OwnRecordRead own) {
    election.note(own.term());
    switch (own.message()) {
      case Vote vote -> {
        history.start(vote.instance(), vote.xt());
        history.vote(vote.instance(), vote.number());
      }
      case VoteWithdrawn withdrawal -> history.vote(withdrawal.instance(), withdrawal.number());
      case CandidateBlock candidate -> blocks.know(candidate.block());
      case L2Block block when election.countsBlocksOf(own.term()) -> blocks.inherit(block);
      default -> {}
    }
    return state;
  }

  /** This process has won the claim, so it continues the work of earlier processes. */
  private SequencerState join() {
    opening.flatMap(slot -> slot.headOf(rules.chain())).ifPresent(blocks::join);
    var running = opening.flatMap(slot -> history.running(slot.slot()));
    running.ifPresent(
        participation -> voting.withdraw(participation.instance(), participation.number()));
    return running.<SequencerState>map(BuildingLocked::new).orElseGet(this::ready);
  }

  private SequencerState open(SlotOpening slot) {

    opening = Optional.of(slot);

    var accepted = slot.headOf(rules.chain());
    if (accepted.isPresent() && blocks.isJoined()) {
      blocks.hold(accepted.get(), this::send);
    } else if (accepted.isPresent()) {
      outstanding.read(slot);
      blocks.join(accepted.get());
    }
    if (slot.version() > SlotOpening.VERSION) {
      effects.add(new Report(new SequencerAlert.Outdated(slot.version())));
    }
    return ready();
  }

  /** The state in which no xT of the rollup is running. */
  private SequencerState ready() {
    if (!blocks.isJoined()) {
      return new Waiting(WaitReason.NOT_JOINED);
    }
    var slot = opening.orElseThrow();
    if (slot.headOf(rules.chain()).isEmpty()) {
      return new Waiting(WaitReason.NOT_NAMED);
    }
    if (slot.version() > SlotOpening.VERSION) {
      return new Waiting(WaitReason.OUTDATED);
    }
    return outstanding.areOverdue() ? new Submission() : new BuildingFree();
  }

  /** Changes between Building-Free and Submission. */
  private SequencerState settled() {
    return state instanceof Ready ? ready() : state;
  }

  /** Q3, Q4: the client has executed the bundle, or could not. */
  private BundleParticipation simulated(
      Unvoted participation, Build order, ClientAnswer answer, Instant now) {
    // Blocks may go on while every xT fails, for example when the coordinator has no funds.
    if (answer instanceof Failed(var why) && !hasTrialFailed) {
      effects.add(new Report(new SequencerAlert.ClientFailed(why)));
    }
    hasTrialFailed = answer instanceof Failed;
    return switch (answer) {
      case Built built -> executed(participation, order, built, now);
      case TopRefused(_, var why, _)
          when why.cause() == VoteRefusal.Cause.BLOCK_FULL
              && order.top().size() > participation.legs().top().size()
              && !blocks.next().isDueAfter(participation.legs().deadline()) -> {
        blocks.next().noteFull();
        yield participation;
      }
      case TopRefused(var instance, var why, var blamed)
          when instance.equals(participation.instance()) ->
          voting.refuse(participation, why, blamed);
      case Failed(var why) ->
          voting.refuse(participation, new VoteRefusal(NODE_UNAVAILABLE, why), List.of());
      default ->
          voting.refuse(
              participation, new VoteRefusal(NODE_UNAVAILABLE, answer.toString()), List.of());
    };
  }

  private BundleParticipation executed(
      Unvoted participation, Build order, Built built, Instant now) {
    blocks.next().noteTrial(order, Duration.between(client.givenAt(), now));
    var end = built.results().size();
    var next =
        voting.executed(
            participation, built.results().subList(end - participation.legs().top().size(), end));
    if (!(next instanceof Unvoted done)
        || !blocks.next().isDueAfter(now.plus(SequencerRules.VOTE_MARGIN))) {
      return next;
    }
    var digests = done.legs().digests();
    if (digests.isEmpty()) {
      return next;
    }
    var candidate = rules.block(built.block(), order.top());
    blocks.know(candidate);
    return voting.vote(done, digests.get(), candidate);
  }

  /** One xT whose message never comes must not make its whole bundle miss the timer. */
  private void blameOverdue(Unvoted participation, Instant now) {
    var overdue = participation.legs().overdue(now);
    if (overdue.isEmpty()) {
      return;
    }
    var why = new VoteRefusal(VoteRefusal.Cause.MESSAGE_MISSING, "the rest of the bundle is done");
    state = new BuildingLocked(voting.refuse(participation, why, overdue));
  }

  /** Trials and votes on the old head no longer count. */
  private SequencerState headMoved(Instant now) {
    effects.add(new HeadMoved(blocks.head(), blocks.next().timestamp()));
    return switch (state) {
      case BuildingLocked(Unvoted participation) ->
          new BuildingLocked(participation.with(participation.legs().toExecuteAgain()));
      case BuildingLocked(Voted participation) ->
          new BuildingLocked(voting.withdraw(participation, now));
      case BuildingLocked _, Ready _, Waiting _ -> state;
    };
  }

  private SequencerState answered(ClientOrder order, ClientAnswered answered, Instant now) {
    var answer = answered.answer();
    if (order instanceof Build build
        && !blocks.next().isBuilding(build)
        && !(answer instanceof HeadIs)
        && state instanceof BuildingLocked(Unvoted participation)) {
      return new BuildingLocked(simulated(participation, build, answer, now));
    }
    var trouble = blocks.answered(order, answer, now);
    if (trouble.isEmpty()) {
      client.succeed();
    } else if (client.fail(now)) {
      effects.add(new Report(new SequencerAlert.ClientFailed(trouble.get())));
    }
    return state;
  }

  /** Runs after every input, and adds the effects that the current state needs. */
  private void advance(Instant now) {
    if (state instanceof BuildingLocked(Unvoted participation)) {
      blameOverdue(participation, now);
    }
    // Q6: an open vote may still add to the draft.
    if (blocks.next().mayBuildAhead(now) && !(state instanceof BuildingLocked(Voted _))) {
      blocks.next().startBuilding(withheld(), now);
    }
    blocks.next().expire(now);
    blocks.include(outstanding);
    if (maySend()) {
      blocks.send(this::send);
    }
    blocks.request(now).ifPresent(ref -> send(new BlockRequest(rules.chain(), ref)));
    client.give(order(now), now).ifPresent(effects::add);
  }

  private Optional<ClientOrder> order(Instant now) {
    var mustWait =
        state instanceof BuildingLocked(Withdrawn participation)
            && now.isBefore(participation.until());
    return blocks
        .order(!mustWait, maySend())
        .or(() ->
            state instanceof BuildingLocked(Unvoted(var legs, _))
                    && legs.needExecution()
                    && blocks.canVote(outstanding)
                ? blocks
                    .next()
                    .candidateWith(legs.top())
                    .filter(trial -> client.has(trial) || blocks.next().hasTimeFor(trial, now))
                : Optional.empty());
  }

  /** No block is sent during an unanswered withdrawal: the candidate block may yet replace it. */
  private boolean maySend() {
    return blocks.isJoined() && !(state instanceof BuildingLocked(Unanswered _));
  }

  /** Lists the running legs' transactions, so that no block takes one alone from the mempool. */
  private SortedSet<Bytes> withheld() {
    var legs = new TreeSet<Bytes>();
    if (state instanceof BuildingLocked(Taken participation)) {
      for (var each : participation.legs().all()) {
        legs.addAll(each.leg().transactions());
      }
    }
    return legs;
  }

  private Optional<Instant> nextAlarm(Instant now) {
    var participation =
        switch (state) {
          case BuildingLocked(Withdrawn vote) -> Stream.of(vote.until());
          case BuildingLocked(Unvoted(var legs, _)) -> Stream.of(legs.deadline());
          case BuildingLocked _, Ready _, Waiting _ -> Stream.<Instant>empty();
        };
    return Stream.of(blocks.alarms(), participation, Stream.of(client.pausedUntil()))
        .flatMap(alarms -> alarms)
        .filter(alarm -> alarm.isAfter(now))
        .min(Instant::compareTo);
  }

  private void send(ProtocolMessage message) {
    effects.add(new Send(election.term(), message));
  }
}
