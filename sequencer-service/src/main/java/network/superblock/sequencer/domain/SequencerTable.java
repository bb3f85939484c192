package network.superblock.sequencer.domain;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.BLOCK_FULL;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.NODE_UNAVAILABLE;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.RECOVERING;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.TOO_SLOW;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.CountedVote;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEvent;
import network.superblock.sequencer.domain.api.SequencerEvent.NewHead;
import network.superblock.sequencer.domain.api.SequencerEvent.PartnerAborted;
import network.superblock.sequencer.domain.api.SequencerEvent.PartnerCommitted;
import network.superblock.sequencer.domain.api.SequencerEvent.Recovered;
import network.superblock.sequencer.domain.api.SequencerEvent.TrialExecuted;
import network.superblock.sequencer.domain.api.SequencerEvent.TrialFailed;
import network.superblock.sequencer.domain.api.SequencerEvent.TrialRefused;
import network.superblock.sequencer.domain.api.SequencerEvent.TrialTimedOut;
import network.superblock.sequencer.domain.api.SequencerInput.BlockDue;
import network.superblock.sequencer.domain.api.SequencerInput.ForkAhead;
import network.superblock.sequencer.domain.api.SequencerInput.LeavingChanged;
import network.superblock.sequencer.domain.api.SequencerInput.SlotRecordRead;
import network.superblock.sequencer.domain.api.SequencerInput.Ticked;
import network.superblock.sequencer.domain.api.SequencerInput.VerdictRead;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.api.SequencerState.Ready;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.api.SequencerState.Waiting;
import network.superblock.sequencer.domain.chain.OutstandingXts;
import network.superblock.sequencer.domain.chain.RollupBlocks;
import network.superblock.sequencer.domain.chain.VerdictApplier;
import network.superblock.sequencer.domain.termination.Termination;
import network.superblock.sequencer.domain.voting.BundleLegs;
import network.superblock.sequencer.domain.voting.BundleParticipation;
import network.superblock.sequencer.domain.voting.BundleParticipation.Inherited;
import network.superblock.sequencer.domain.voting.BundleParticipation.PendingCancellation;
import network.superblock.sequencer.domain.voting.BundleParticipation.Taken;
import network.superblock.sequencer.domain.voting.BundleParticipation.Unvoted;
import network.superblock.sequencer.domain.voting.BundleParticipation.Voted;
import network.superblock.sequencer.domain.voting.BundleParticipation.Withdrawn;
import network.superblock.sequencer.domain.voting.XtVoting;

/**
 * The sequencer's state machine: for each state and event, what it does and which state follows.
 * The first row that matches applies. See docs/spec/sequencer.md, Q1 to Q10, and
 * docs/spec/termination.md.
 */
final class SequencerTable {

  /** How long a due block waits for the publisher's response to a vote withdrawal. */
  static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(200);

  private record When(SequencerState state, SequencerEvent event) {}

  private final SequencerRules rules;
  private final RollupBlocks blocks;
  private final OutstandingXts outstanding;
  private final Consumer<SequencerAlert> alerts;
  private final XtVoting voting;
  private final Termination termination;
  private final Readiness readiness;
  private final VerdictApplier verdicts;

  /** The hash of the candidate block of this process's last commit vote. */
  private Hash32 lastCandidate = Hash32.ZERO;

  private Optional<InstanceId> highestVoted = Optional.empty();

  /** The last executed candidate block, on which the next vote is based. */
  private Optional<TrialExecuted> lastTrial = Optional.empty();

  private SequencerState state = new Waiting(WaitReason.READING);

  SequencerTable(
      SequencerRules rules,
      RollupBlocks blocks,
      OutstandingXts outstanding,
      Termination termination,
      Consumer<ProtocolMessage> topics,
      Consumer<SequencerAlert> alerts) {
    this.termination = termination;
    this.rules = rules;
    this.blocks = blocks;
    this.outstanding = outstanding;
    this.alerts = alerts;
    this.readiness = new Readiness(rules.chain(), blocks, outstanding);
    this.verdicts = new VerdictApplier(blocks, outstanding, alerts);
    this.voting = new XtVoting(rules.chain(), topics);
  }

  SequencerState state() {
    return state;
  }

  /** Returns when the state machine's timers expire. Some may have expired already. */
  Stream<Instant> wakeTimes() {
    return switch (state) {
      case BuildingLocked(Withdrawn p) -> Stream.of(p.until());
      case BuildingLocked _, Ready _, Waiting _ -> Stream.empty();
    };
  }

  void on(SequencerEvent event, Instant now) {
    state = next(event, now);
  }

  private SequencerState next(SequencerEvent event, Instant now) {
    return switch (new When(state, event)) {
      // After a restart: resolve any vote that the previous process may have left pending
      case When(_, Recovered e) -> resume(e, now);
      case When(BuildingLocked(Inherited p), SlotRecordRead(VoteReleased r)) when releases(p, r) ->
          refuseInherited(p);
      case When(BuildingLocked(Inherited p), SlotRecordRead(Opens r)) when precedes(r, p) ->
          openDuringInstance(r.opening(), now);

      // T1: a pre-committed instance outlasts its slot
      case When(BuildingLocked(var p), SlotRecordRead(Opens r)) when outlasts(p, r) ->
          openDuringInstance(r.opening(), now);

      // Q1, Q1b: a slot starts
      case When(_, SlotRecordRead(Opens r)) when readiness.isLater(r.slot()) ->
          open(r.opening(), now);

      // Q2: a bundle starts
      case When(Ready _, SlotRecordRead(StartSc r)) when outstanding.startsHere(r) -> start(r, now);
      case When(Waiting s, SlotRecordRead(StartSc r)) when outstanding.startsHere(r) ->
          refuseAtOnce(s, r);

      // Q3: vote to commit, or Q4: vote to abort if a leg deviated from the plan
      case When(BuildingLocked(Unvoted p), TrialExecuted e) -> onTrialExecuted(p, e, now);

      // Q4: the bundle cannot run in the next block
      case When(BuildingLocked(Unvoted p), TrialRefused e) when mayFitNextBlock(p, e) ->
          awaitNextBlock(p);
      case When(BuildingLocked(Unvoted p), TrialRefused(var trial, var a))
          when isOf(p, a.instance()) ->
          new BuildingLocked(voting.refused(p, trial, a));
      case When(BuildingLocked(Unvoted p), TrialRefused(_, var a)) ->
          blameClient(p, "it refuses an xT that has committed");
      case When(BuildingLocked(Unvoted p), TrialTimedOut e)
          when e.time().isEarly(p.legs().startedAt()) || !mayWait(p) ->
          new BuildingLocked(voting.timedOut(p, e.trial(), e.begunAt(), e.time()));
      case When(BuildingLocked(Unvoted p), TrialTimedOut _) -> awaitNextBlock(p);
      case When(BuildingLocked(Unvoted p), TrialFailed(var why)) -> blameClient(p, why);
      case When(BuildingLocked(Unvoted p), Ticked _) when readiness.waitReason(now).isPresent() ->
          refuseForNow(p, now);
      case When(BuildingLocked(Unvoted p), Ticked _) when !termination.mayVote(p.instance()) ->
          refuseFinished(p);
      case When(BuildingLocked(Unvoted p), Ticked _) when !barred(p, now).isEmpty() ->
          blameBarred(p, now);
      // Q3: the legs succeeded earlier, when the rollup could not vote, so retry the commit vote
      case When(BuildingLocked(Unvoted p), Ticked _) when p.legs().haveSucceeded() ->
          voteIfDone(p, now);

      // T3, T6: the outcome is certain before the publisher's decision arrives
      case When(BuildingLocked(var p), SlotRecordRead(PreCommit r))
          when countsOpenVote(p, r) && termination.mayActOn(r) ->
          actOn(r, now);
      case When(BuildingLocked(Withdrawn p), PartnerCommitted(var r)) when countsOpenVote(p, r) ->
          actOn(r, now);
      case When(BuildingLocked(Withdrawn p), PartnerAborted(var instance)) when isOf(p, instance) ->
          abandon(instance, now);
      case When(_, SlotRecordRead(Decided r)) when termination.contradictsPartner(r) ->
          followLeader(r);

      // Q5: the publisher's decision arrives
      case When(BuildingLocked(var p), SlotRecordRead(Decided r))
          when isOf(p, r.instance()) && countsAnotherVote(p, r) ->
          refuseCommit(r, now);
      case When(BuildingLocked(Voted p), SlotRecordRead(Decided r))
          when isOf(p, r.instance()) && r.decision().isCommit() ->
          addToDraft(p, r, now);
      case When(BuildingLocked(Withdrawn p), SlotRecordRead(Decided r))
          when isOf(p, r.instance()) && blocks.acceptsLateCommit(r) ->
          addToDraft(p, r, now);
      case When(BuildingLocked(var p), SlotRecordRead(Decided r)) when isOf(p, r.instance()) ->
          end(r, now);
      case When(_, SlotRecordRead(Decided r)) when outstanding.commitsHere(r) && isPassed(r) ->
          refuseLateCommit(r);
      case When(_, SlotRecordRead(Decided r)) when outstanding.commitsHere(r) -> addOutstanding(r);

      // Q7: a block is due while a vote awaits its decision
      case When(BuildingLocked(Voted p), BlockDue(var block)) when blocks.next().awaits(block) ->
          withdrawForBlock(p, block, now);

      // Q6: a block is due, or the head has moved
      case When(_, BlockDue(var block)) when blocks.next().awaits(block) -> build(block, now);
      case When(BuildingLocked(Unvoted p), NewHead _) -> missedBlock(p);
      case When(BuildingLocked(Voted p), NewHead _) -> new BuildingLocked(voting.withdraw(p, now));

      // Q7, Q8: the publisher confirms our vote withdrawal, so blocks may be sent again.
      case When(BuildingLocked(Withdrawn p), SlotRecordRead(VoteReleased r)) when releases(p, r) ->
          missedBlock(p);

      // The slot is sealed: the publisher asks the rollups to include its committed xTs
      case When(_, SlotRecordRead(RequestSeal r)) -> seal(r);

      // Q9, Q10: the block store's verdict on a block arrives
      case When(_, VerdictRead(var verdict)) -> read(verdict);

      // Q1b, Q9: recheck whether the rollup can accept xTs, e.g. when draining or near a hard fork
      case When(_, LeavingChanged(var isLeaving)) -> leave(isLeaving);
      case When(_, ForkAhead(var isAhead)) -> expectFork(isAhead);
      case When(Ready _, Ticked _) -> readiness.idle(now);
      case When(Waiting(var reason), Ticked _) when reason != WaitReason.READING ->
          readiness.idle(now);

      // Late, duplicate and unrelated events are ignored.
      case When(_, SlotRecordRead(LeaderClaim _)),
          When(_, SlotRecordRead(Opens _)),
          When(_, SlotRecordRead(StartSc _)),
          When(_, SlotRecordRead(VoteReleased _)),
          When(_, SlotRecordRead(PreCommit _)),
          When(_, PartnerCommitted _),
          When(_, PartnerAborted _),
          When(_, SlotRecordRead(Decided _)),
          When(_, SlotRecordRead(XtsOverdue _)),
          When(_, SlotRecordRead(SlotClosed _)),
          When(_, BlockDue _),
          When(_, NewHead _),
          When(_, TrialExecuted _),
          When(_, TrialRefused _),
          When(_, TrialTimedOut _),
          When(_, TrialFailed _),
          When(_, Ticked _) ->
          state;
    };
  }

  private static boolean isOf(BundleParticipation participation, InstanceId instance) {
    return participation.instance().equals(instance);
  }

  /**
   * Returns whether a newly read slot start was written before the pending vote that was recovered
   * after a restart. Slots and votes are separate Kafka topics, so they can be read out of order.
   */
  private boolean precedes(Opens opens, Inherited inherited) {
    return readiness.isLater(opens.slot()) && !opens.slot().isAfter(inherited.instance().slot());
  }

  private boolean outlasts(BundleParticipation participation, Opens opens) {
    return readiness.isLater(opens.slot())
        && opens.opening().ledger().undecided().containsKey(participation.instance());
  }

  private boolean countsOpenVote(BundleParticipation participation, PreCommit record) {
    return (participation instanceof Voted || participation instanceof Withdrawn)
        && isOf(participation, record.instance())
        && !countsAnotherVote(participation, record.asDecided());
  }

  private boolean releases(PendingCancellation withdrawal, VoteReleased release) {
    return release.equals(
        new VoteReleased(withdrawal.instance(), rules.chain(), withdrawal.number()));
  }

  /**
   * Returns whether the publisher's commit decision relies on a vote other than this rollup's
   * current one. Such a commit is unsafe, because the rollup may have sent a block without the xTs
   * since it cast the older vote.
   */
  private boolean countsAnotherVote(BundleParticipation participation, Decided decided) {
    if (!(decided.decision() instanceof Decision.Commit(var votes))) {
      return false;
    }
    var counted =
        Optional.ofNullable(votes.get(rules.chain()))
            .filter(vote -> vote.ballot().candidate().hash().equals(lastCandidate))
            .map(CountedVote::number);
    return switch (participation) {
      case Voted p -> !counted.equals(Optional.of(p.number()));
      case Withdrawn p -> !counted.equals(Optional.of(p.number()));
      case Inherited _ -> false;
      case Unvoted _, BundleParticipation.Refused _ -> true;
    };
  }

  /**
   * Returns whether a commit decision is stale: this process has voted on that bundle or a later
   * one, and no longer awaits the decision. Stale commits are refused, so that the publisher cannot
   * hold back old votes and use them later.
   */
  private boolean isPassed(Decided commit) {
    return highestVoted.filter(it -> commit.instance().compareTo(it) <= 0).isPresent();
  }

  /**
   * Returns whether the bundle failed only for lack of block capacity after the draft, and the next
   * block is due early enough for a retry.
   */
  private boolean mayFitNextBlock(Unvoted unvoted, TrialRefused refused) {
    return refused.response().refusal().cause() == BLOCK_FULL
        && refused.trial().top().size() > unvoted.legs().top().size()
        && !blocks.next().isDueAfter(unvoted.legs().deadline())
        && mayWait(unvoted);
  }

  /** Returns whether the bundle may run in a later block than the one that it was planned for. */
  private static boolean mayWait(Taken taken) {
    return !taken.legs().bundle().abortsIfLate();
  }

  private SequencedMap<XtId, VoteRefusal> barred(Unvoted unvoted, Instant now) {
    return unvoted.legs().barredFrom(blocks.next().earliestTimestamp(), now);
  }

  // The methods below are the state machine's transitions. Each returns the next state.

  private SequencerState resume(Recovered recovered, Instant now) {
    recovered.opening().ifPresent(readiness::open);
    if (recovered.instance().isEmpty()) {
      return readiness.idle(now);
    }
    var inherited = recovered.instance().get();
    voting.withdraw(inherited.instance(), inherited.number());
    return new BuildingLocked(inherited);
  }

  private SequencerState refuseInherited(Inherited inherited) {
    var why = new Ballot.Abort(new VoteRefusal(RECOVERING, "the sequencer was started again"));
    return new BuildingLocked(
        voting.refuse(inherited.instance(), inherited.xt(), inherited.number(), why));
  }

  private SequencerState openDuringInstance(SlotOpening slot, Instant now) {
    var _ = open(slot, now);
    return state;
  }

  private SequencerState open(SlotOpening slot, Instant now) {
    readiness.open(slot);
    var accepted = slot.headOf(rules.chain());
    if (accepted.isPresent() && blocks.isJoined()) {
      var rollup = slot.ledger().rollups().get(rules.chain());
      blocks.reconcile(accepted.get(), rollup == null ? 0 : rollup.rewinds().count());
    } else if (accepted.isPresent()) {
      outstanding.read(slot);
      blocks.join(accepted.get());
    }
    if (slot.version() > SlotOpening.VERSION) {
      alerts.accept(new SequencerAlert.Outdated(slot.version()));
    }
    return readiness.idle(now);
  }

  private SequencerState start(StartSc start, Instant now) {
    var legs =
        BundleLegs.start(start, rules.chain(), rules.schedule().scpTimer(), rules.bindings(), now);
    return new BuildingLocked(voting.start(legs));
  }

  private SequencerState refuseAtOnce(Waiting waiting, StartSc start) {
    var why = new Ballot.Abort(new VoteRefusal(RECOVERING, waiting.reason().text()));
    voting.refuse(start.instance(), start.bundle().firstId(), VoteNumber.NONE, why);
    return waiting;
  }

  private SequencerState onTrialExecuted(Unvoted unvoted, TrialExecuted executed, Instant now) {
    lastTrial = Optional.of(executed);
    var next = voting.executed(unvoted, executed.trial(), executed.built());
    return next instanceof Unvoted confirmed
        ? voteIfDone(confirmed, now)
        : new BuildingLocked(next);
  }

  /**
   * Votes to commit a bundle whose legs all succeeded, unless the rollup cannot vote now or the
   * next block is almost due.
   */
  private SequencerState voteIfDone(Unvoted unvoted, Instant now) {
    // The last trial build is still valid, because a new head would have forced another one.
    var executed = lastTrial.orElseThrow();
    if (!blocks.canVote()
        || !blocks.next().acceptsVotes(now)
        || !termination.mayVote(unvoted.instance())) {
      return new BuildingLocked(unvoted);
    }
    var candidate = rules.block(executed.built().block(), executed.trial().top());
    blocks.votedWith(new CandidateBlock(unvoted.instance(), unvoted.number().next(), candidate));
    lastCandidate = candidate.hash();
    highestVoted =
        highestVoted
            .filter(it -> it.compareTo(unvoted.instance()) > 0)
            .or(() -> Optional.of(unvoted.instance()));
    var overdueAt = executed.trial().attributes().timestamp().plus(RESPONSE_TIMEOUT);
    var role = termination.vote(unvoted.instance());
    return new BuildingLocked(voting.vote(unvoted, candidate, overdueAt, role));
  }

  private SequencerState awaitNextBlock(Unvoted unvoted) {
    blocks.next().postpone(unvoted.instance());
    return state;
  }

  private SequencerState refuseForNow(Unvoted unvoted, Instant now) {
    var why = new VoteRefusal(RECOVERING, readiness.waitReason(now).orElseThrow().text());
    return new BuildingLocked(voting.refuse(unvoted, why, List.of()));
  }

  private SequencerState refuseFinished(Unvoted unvoted) {
    var why =
        new VoteRefusal(RECOVERING, "it has given up the instance, or has only just begun to lead");
    return new BuildingLocked(voting.refuse(unvoted, why, List.of()));
  }

  private SequencerState blameBarred(Unvoted unvoted, Instant now) {
    var barred = barred(unvoted, now);
    return new BuildingLocked(
        voting.refuse(unvoted, barred.firstEntry().getValue(), List.copyOf(barred.keySet())));
  }

  private SequencerState blameClient(Unvoted unvoted, String detail) {
    return new BuildingLocked(
        voting.refuse(unvoted, new VoteRefusal(NODE_UNAVAILABLE, detail), List.of()));
  }

  /** Takes a pre-commit for the decision, as in Q5, and acks it if its votes prove it. */
  private SequencerState actOn(PreCommit record, Instant now) {
    var decision = record.asDecided();
    var next = next(new SlotRecordRead(decision), now);
    if (!outstanding.commitsHere(decision)) {
      termination.acted(record);
    }
    return next;
  }

  private SequencerState abandon(InstanceId instance, Instant now) {
    termination.abandoned(instance);
    return readiness.idle(now);
  }

  /** The block store goes by the leader's decision, so the rollup owes exactly what it commits. */
  private SequencerState followLeader(Decided decided) {
    alerts.accept(new SequencerAlert.PartnerContradicted(decided.instance()));
    if (outstanding.commitsHere(decided)) {
      outstanding.read(decided);
    } else if (!decided.decision().isCommit()) {
      outstanding.forget(decided.instance());
    }
    return state;
  }

  private SequencerState refuseCommit(Decided commit, Instant now) {
    reportNoOpenVote(commit);
    return readiness.idle(now);
  }

  private SequencerState refuseLateCommit(Decided commit) {
    reportNoOpenVote(commit);
    return state;
  }

  private void reportNoOpenVote(Decided commit) {
    alerts.accept(
        new SequencerAlert.CommitRefused(commit.instance(), "this rollup has no such vote open"));
  }

  private SequencerState addToDraft(Taken voted, Decided decided, Instant now) {
    if (outstanding.read(decided)) {
      blocks.next().commit(voted.legs().top());
    }
    return readiness.idle(now);
  }

  private SequencerState end(Decided decided, Instant now) {
    outstanding.read(decided);
    return readiness.idle(now);
  }

  private SequencerState addOutstanding(Decided commit) {
    outstanding.read(commit);
    return state;
  }

  private SequencerState withdrawForBlock(Voted voted, BlockAttributes block, Instant now) {
    blocks.start(block, now);
    return new BuildingLocked(voting.withdraw(voted, now.plus(RESPONSE_TIMEOUT)));
  }

  private SequencerState build(BlockAttributes block, Instant now) {
    blocks.start(block, now);
    return state;
  }

  /**
   * Executes a bundle again in the next block if it may wait. Otherwise votes to abort, so that the
   * queue can make a fresh plan for that block.
   */
  private SequencerState missedBlock(Taken taken) {
    var unvoted = new Unvoted(taken.legs().toExecuteAgain(), taken.number());
    return new BuildingLocked(
        mayWait(taken)
            ? unvoted
            : voting.refuse(unvoted, new VoteRefusal(TOO_SLOW, ""), List.of()));
  }

  private SequencerState seal(RequestSeal seal) {
    outstanding.seal(seal.slot());
    return state;
  }

  private SequencerState read(BlockVerdict verdict) {
    verdicts.apply(verdict);
    return state;
  }

  private SequencerState leave(boolean isLeaving) {
    readiness.leave(isLeaving);
    return state;
  }

  private SequencerState expectFork(boolean isAhead) {
    readiness.expectFork(isAhead);
    return state;
  }
}
