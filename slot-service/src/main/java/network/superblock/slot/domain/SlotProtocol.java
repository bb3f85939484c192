package network.superblock.slot.domain;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Step;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.PreCommitResponse.Ack;
import network.superblock.protocol.message.PreCommitResponse.PreAbort;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.slot.domain.SlotEvent.CutoverNear;
import network.superblock.slot.domain.SlotEvent.CutoverReached;
import network.superblock.slot.domain.SlotEvent.OffersReplayed;
import network.superblock.slot.domain.SlotEvent.Received;
import network.superblock.slot.domain.SlotEvent.SlotDue;
import network.superblock.slot.domain.SlotEvent.TookLead;
import network.superblock.slot.domain.SlotEvent.VotingTimedOut;
import network.superblock.slot.domain.SlotState.Building;
import network.superblock.slot.domain.SlotState.InSlot;
import network.superblock.slot.domain.SlotState.Sealing;
import network.superblock.slot.domain.SlotState.StartingSlot;
import network.superblock.slot.domain.ledger.LedgerState;
import network.superblock.slot.domain.ledger.LedgerState.Superblocks;
import network.superblock.slot.domain.ledger.LedgerVerdicts;
import network.superblock.slot.domain.ledger.SettlementCut;
import network.superblock.slot.domain.scheduling.SlotRules;
import network.superblock.slot.domain.scheduling.StartConditions;

/**
 * The leader's state transition table. Each case is labelled with its row in
 * docs/spec/publisher.md, "The publisher". A step's records are written to the slot topic in order,
 * and any prefix of them yields a valid state.
 */
final class SlotProtocol {

  private final SlotRules rules;
  private final StartConditions conditions;

  private final Map<InstanceId, Instant> startedAt = new HashMap<>();

  SlotProtocol(SlotRules rules) {
    this.rules = rules;
    this.conditions = new StartConditions(rules);
  }

  private record When(SlotState state, SlotEvent event) {}

  Step<SlotState, SlotRecord> on(SlotState state, SlotEvent event, Instant now) {
    return switch (new When(state, event)) {
      // P0: a new leader aborts all undecided bundles.
      case When(InSlot s, TookLead _) -> abortRunning(s, new AbortReason.LeaderChanged());
      // P1, P10, P11: open the next slot, applying any rollback or returning void xTs.
      case When(StartingSlot s, SlotDue e) when e.slot().isAfter(s.ledger().sealed()) ->
          repeatPreCommits(open(s, e));
      // P2: update the offered bundles and start the eligible ones.
      case When(InSlot s, Received(XtOffer e)) -> offer(s, List.of(e), now);
      case When(InSlot s, Received(XtCancellation e)) -> offer(s, List.of(e), now);
      case When(InSlot s, OffersReplayed(var messages)) -> offer(s, messages, now);
      // P3: count votes and candidate block verdicts.
      case When(InSlot s, Received(Vote vote)) when s.running().containsKey(vote.instance()) ->
          count(s, vote.instance(), voting -> voting.voted(vote), now);
      case When(InSlot s, Received(CandidateAccepted e))
          when s.running().containsKey(e.instance()) ->
          count(s, e.instance(), voting -> voting.accepted(e), now);
      case When(InSlot s, Received(Rejected e)) when s.runningOn(e.chain()).isPresent() ->
          count(s, s.runningOn(e.chain()).orElseThrow(), voting -> voting.rejected(e), now);
      // P4: acknowledge that a sequencer has withdrawn its vote.
      case When(InSlot s, Received(VoteWithdrawn e)) when isNew(s, e) -> release(s, e);
      // T2: decide on a sequencer's ack or pre-abort.
      case When(SlotState s, Received(Ack e)) when awaits(s, e) ->
          startOrSeal(write(Step.to(s), undecided(s, e).asDecided()), now);
      case When(SlotState s, Received(PreAbort e))
          when awaits(s, e)
              && hasPromise(e, undecided(s, e).chains(), undecided(s, e).bundleHash()) ->
          startOrSeal(
              write(Step.to(s), new Decided(e.instance(), undecided(s, e).xts(), abortFor(e))),
              now);
      case When(InSlot s, Received(PreAbort e)) when isOfRunning(s, e) ->
          startOrSeal(decide(Step.to(s), e.instance(), abortFor(e)), now);

      // P5: abort a bundle whose voting has timed out.
      case When(InSlot s, VotingTimedOut(var instance)) when s.running().containsKey(instance) ->
          startOrSeal(timeOut(s, instance, now), now);
      // P6: stop starting bundles shortly before the slot's voting deadline.
      case When(Building s, CutoverNear(var slot)) when slot.equals(s.openSlot().slot()) ->
          startOrSeal(Step.to(new Sealing(s.openSlot(), s.running())), now);
      // P7: at the slot's voting deadline, abort the undecided bundles and accept no more xTs.
      case When(InSlot s, CutoverReached(var slot)) when slot.equals(s.openSlot().slot()) ->
          abortRunning(s, new AbortReason.CutOff()).then(next -> seal((InSlot) next));
      // P8: apply the block store's verdicts to the settlement ledger.
      case When(SlotState s, Received(Accepted block)) -> accept(s, block, now);
      case When(SlotState s, Received(BlockVerdict.Rewound e)) ->
          Step.to(s.with(LedgerVerdicts.rewound(s.ledger(), e, openSlotOf(s))));
      case When(SlotState s, Received(BlockVerdict.Broken e)) ->
          Step.to(s.with(LedgerVerdicts.broken(s.ledger(), e)));
      // P10, P11: note void superblocks, or their xTs, for the next opening.
      case When(SlotState s, Received(SettlementEvent e)) -> Step.to(s.with(s.ledger().on(e)));

      case When(_, TookLead _),
          When(_, SlotDue _),
          When(_, Received _),
          When(_, OffersReplayed _),
          When(_, VotingTimedOut _),
          When(_, CutoverNear _),
          When(_, CutoverReached _) ->
          Step.to(state);
    };
  }

  private Step<SlotState, SlotRecord> open(StartingSlot s, SlotDue e) {
    var registered =
        LedgerVerdicts.prepareNextSlot(s.ledger(), rules.maxMissedSeals())
            .registered(e.rollups().anchors());
    return switch (registered.superblocks()) {
      case Superblocks.Valid _ -> write(Step.to(s), new StartSlot(opening(registered, e)));
      case Superblocks.Returning(var xts) ->
          write(Step.to(s), new StartSlot(opening(registered.afterReturnOf(xts), e)));
      case Superblocks.Voided(var by) ->
          write(
              Step.to(s),
              new RollBackAndStartSlot(
                  opening(registered.afterRollBack(by), e), registered.number()));
    };
  }

  /** Asks the sequencers again for their responses, and stops replicas that would not wait. */
  private Step<SlotState, SlotRecord> repeatPreCommits(Step<SlotState, SlotRecord> opened) {
    var step = opened;
    for (var undecided : opened.state().ledger().undecided().values()) {
      var record = new PreCommit(undecided);
      step = write(step, ruled(record).orElse(record));
    }
    return step;
  }

  /** T9: returns the operator's decision on this instance, if there is one. */
  private Optional<SlotRecord> ruled(PreCommit record) {
    var abort = Decision.abort(new AbortReason.LeaderChanged());
    return rules
        .ruling()
        .filter(it -> it.instance().equals(record.instance()))
        .map(it ->
            it.commits()
                ? record.asDecided()
                : new Decided(record.instance(), record.xts(), abort));
  }

  private static Slot openSlotOf(SlotState s) {
    return s instanceof InSlot open ? open.openSlot().slot() : s.ledger().sealed().next();
  }

  private static SlotOpening opening(LedgerState ledger, SlotDue e) {
    return new SlotOpening(
        e.slot(),
        SlotOpening.VERSION,
        ledger.heads(),
        e.rollups().at(),
        e.inputs(),
        ledger.toLedger());
  }

  /** Applies all offers and cancellations before starting a bundle, so no obsolete offer starts. */
  private Step<SlotState, SlotRecord> offer(InSlot s, List<ProtocolMessage> messages, Instant now) {
    var slot = s.openSlot().slot();
    var offers = s.openSlot().offers();
    for (var message : messages) {
      if (message instanceof XtOffer offer && offer.slot().equals(slot)) {
        offers = offers.with(offer);
      } else if (message instanceof XtCancellation cancellation
          && cancellation.slot().equals(slot)) {
        offers = offers.without(cancellation.xt());
      }
    }
    return startOrSeal(Step.to(s.with(s.openSlot().with(offers))), now);
  }

  /**
   * Starts voting on every offered bundle that can run now. If the slot is ending, instead seals
   * the slot once all running bundles are decided.
   */
  private Step<SlotState, SlotRecord> startOrSeal(Step<SlotState, SlotRecord> step, Instant now) {
    return switch (step.state()) {
      case Building s -> {
        var running = s.running().values().stream().map(it -> it.start().bundle()).toList();
        var bundle = conditions.next(s.openSlot(), running, now);
        if (bundle.isEmpty()) {
          yield step;
        }
        var instance = s.openSlot().nextInstance();
        startedAt.put(instance, now);
        yield startOrSeal(write(step, StartSc.of(instance, bundle.get())), now);
      }
      case Sealing s when s.running().isEmpty() && !awaitsAck(s) -> step.then(_ -> seal(s));
      case Sealing _, StartingSlot _ -> step;
    };
  }

  /** Returns whether an instance of the open slot is pre-committed, so that its ack is near. */
  private static boolean awaitsAck(InSlot s) {
    return s.ledger().undecided().keySet().stream()
        .anyMatch(it -> it.slot().equals(s.openSlot().slot()));
  }

  /** Applies a vote or verdict to a bundle instance, and decides the instance if possible. */
  private Step<SlotState, SlotRecord> count(
      InSlot s, InstanceId id, UnaryOperator<ScpLeader> reading, Instant now) {
    var next = s.with(id, reading);
    return next.instance(id)
        .voting()
        .decision(ageOf(id, now))
        .map(decision -> startOrSeal(decideOrPreCommit(next, id, decision), now))
        .orElseGet(() -> Step.to(next));
  }

  /** T1: writes a pre-commit in place of a commit that a partner's word could contradict. */
  private Step<SlotState, SlotRecord> decideOrPreCommit(
      InSlot s, InstanceId id, Decision decision) {
    var voting = s.instance(id).voting();
    if (decision instanceof Decision.Commit commit && voting.needsPreCommit()) {
      startedAt.remove(id);
      return write(Step.to(s), new PreCommit(id, voting.xts(), commit));
    }
    return decide(Step.to(s), id, decision);
  }

  private static boolean awaits(SlotState s, PreCommitResponse e) {
    var record = s.ledger().undecided().get(e.instance());
    return record != null && record.chains().contains(e.from());
  }

  private static PreCommit undecided(SlotState s, PreCommitResponse e) {
    return new PreCommit(requireNonNull(s.ledger().undecided().get(e.instance())));
  }

  private static boolean isOfRunning(InSlot s, PreAbort e) {
    return s.running().containsKey(e.instance())
        && s.instance(e.instance()).start().bundle().concerns(e.from());
  }

  /** Returns whether the other participant has promised not to act on this bundle's pre-commit. */
  private static boolean hasPromise(PreAbort e, Set<ChainId> chains, Hash32 bundle) {
    var promise = e.promise();
    return promise.includesPromise()
        && promise.bundle().equals(bundle)
        && chains.contains(promise.from())
        && !promise.from().equals(e.from());
  }

  private static Decision abortFor(PreAbort e) {
    var refusal =
        new VoteRefusal(
            VoteRefusal.Cause.RECOVERING, "the publisher did not respond in time for a block");
    return Decision.abort(new AbortReason.VotedDown(e.from(), refusal));
  }

  private static boolean isNew(InSlot s, VoteWithdrawn e) {
    return s.running().containsKey(e.instance()) && s.instance(e.instance()).voting().isNew(e);
  }

  private static Step<SlotState, SlotRecord> release(InSlot s, VoteWithdrawn e) {
    return write(
        Step.to(s.with(e.instance(), voting -> voting.withdrawn(e))),
        new VoteReleased(e.instance(), e.from(), e.number()));
  }

  private Step<SlotState, SlotRecord> timeOut(InSlot s, InstanceId id, Instant now) {
    var reason = s.instance(id).voting().timedOut(ageOf(id, now));
    return decide(Step.to(s), id, Decision.abort(reason));
  }

  private Duration ageOf(InstanceId id, Instant now) {
    return Duration.between(requireNonNull(startedAt.get(id)), now);
  }

  private Step<SlotState, SlotRecord> abortRunning(InSlot s, AbortReason reason) {
    Step<SlotState, SlotRecord> step = Step.to(s);
    for (var id : s.running().keySet()) {
      step = decide(step, id, Decision.abort(reason));
    }
    return step;
  }

  private Step<SlotState, SlotRecord> decide(
      Step<SlotState, SlotRecord> step, InstanceId id, Decision decision) {
    var instance = ((InSlot) step.state()).instance(id);
    startedAt.remove(id);
    return write(step, new Decided(id, instance.voting().xts(), decision));
  }

  /** Seals the slot against further xTs. Its bundles must be decided or pre-committed. */
  private Step<SlotState, SlotRecord> seal(InSlot s) {
    var slot = s.openSlot().slot();
    // P9: stop waiting for the previous slot's missing blocks, and decide what it settles.
    var before = s.ledger().isClosed() ? Step.<SlotState, SlotRecord>to(s) : close(Step.to(s));
    var sealed = write(before, new RequestSeal(slot, before.state().ledger().committedIn(slot)));
    var ledger = sealed.state().ledger();
    for (var record : overdue(ledger)) {
      sealed = write(sealed, record);
    }
    return ledger.isSealedSlotOwed() ? sealed : close(sealed);
  }

  /**
   * Returns an {@code XtsOverdue} record for each rollup that has failed to include committed xTs
   * for too many slots. See docs/spec/publisher.md, "Absent rollups".
   */
  private List<XtsOverdue> overdue(LedgerState ledger) {
    var overdue = new ArrayList<XtsOverdue>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (rollup.missedSeals() < rules.maxMissedSeals() || rollup.outstanding().isEmpty()) {
            return;
          }
          var hasLeft = rollup.membership() != RollupLedger.Membership.ACTIVE;
          overdue.add(new XtsOverdue(rollup.outstanding().lastKey(), chain, hasLeft));
        });
    return overdue;
  }

  private Step<SlotState, SlotRecord> accept(SlotState s, Accepted block, Instant now) {
    var next = s.with(LedgerVerdicts.accepted(s.ledger(), block));
    var ledger = next.ledger();
    var isLast =
        !ledger.isClosed()
            && block.xts().stream().anyMatch(xt -> xt.slot().equals(ledger.sealed()))
            && !ledger.isSealedSlotOwed();
    Step<SlotState, SlotRecord> step = isLast ? close(Step.to(next)) : Step.to(next);
    return startOrSeal(step, now);
  }

  private Step<SlotState, SlotRecord> close(Step<SlotState, SlotRecord> step) {
    return write(
        step,
        SettlementCut.close(
            step.state().ledger(), rules.settleAfterSlots(), rules.maxMissedSeals()));
  }

  private static Step<SlotState, SlotRecord> write(
      Step<SlotState, SlotRecord> step, SlotRecord record) {
    return step.then(state -> Step.to(SlotLogApplier.apply(state, record), record));
  }
}
