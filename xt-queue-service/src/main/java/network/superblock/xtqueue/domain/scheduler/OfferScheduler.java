package network.superblock.xtqueue.domain.scheduler;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;
import network.superblock.xtqueue.domain.status.OpenSlot;
import network.superblock.xtqueue.domain.status.XtEventApplier;

/**
 * Decides which xTs the queue's leader simulates, plans and offers, and when. An <i>attempt</i>
 * lasts from the start of planning to the decision, and has exclusive use of its rollups. Not
 * thread-safe. See docs/spec/queue.md, "Plans", "Solo simulation", and docs/policy/reputation.md,
 * "Waste".
 */
public final class OfferScheduler {

  /**
   * An xT that the scheduler has loaded for planning. The database marks it until the slot ends.
   *
   * @param owners the accounts whose reputation and penalties apply: its signers, or the user of a
   *     relayed order. Empty if the relayer names no user
   * @param reputation the owners' reputation that is not reserved for xTs, in gas
   * @param queued false if the xT is running or its user has cancelled it
   */
  public record WindowXt(
      XtRequest request,
      long rank,
      Instant expiresAt,
      List<Address> signers,
      List<Address> owners,
      CallerName caller,
      boolean covered,
      long reputation,
      boolean queued) {}

  /** A waiting xT that may run in the open slot. */
  public record WaitingXt(
      XtId id, long rank, SortedSet<ChainId> chains, boolean covered, CallerName caller) {}

  /**
   * A database query for a rollup's highest-priority waiting xTs.
   *
   * @param covered whether to find the xTs that reputation covers, or the others
   * @param anonymous whether to find the xTs of IP addresses, or those of API keys
   * @param without the callers whose xTs to skip
   */
  public record CandidateQuery(
      ChainId chain, boolean covered, boolean anonymous, int capacity, List<String> without) {}

  /** The queue's persistent xT store. After a failed call, the scheduler must be recreated. */
  public interface Store {

    /** Returns the xTs that are marked as offered in a slot. */
    List<WindowXt> offered(Slot slot);

    /** Returns the slot's offered xTs that have been cancelled or replaced. */
    List<XtId> toCancel(Slot slot);

    /** Returns each requested rollup's highest-priority xTs that are ready but not yet offered. */
    List<WaitingXt> candidates(List<CandidateQuery> queries, Instant now);

    /** Flags those of these xTs that are still ready as offered in the slot, and returns them. */
    List<WindowXt> mark(List<XtId> xts, Slot slot);

    /** Returns the mailbox messages cached when the xT was simulated to prepare it for signing. */
    default Optional<List<MailboxMessage>> prepared(XtRequest xt) {
      return Optional.empty();
    }

    /**
     * Aborts a waiting xT that failed when simulated alone. It must not be in an offered bundle.
     */
    void abort(XtId xt, AbortReason reason, Instant now);
  }

  /** The progress of a bundle: being planned, planned, offered, or being voted on. */
  private sealed interface Stage {
    Attempt attempt();
  }

  private record Planning(Attempt attempt, RollupGroup.Plan plan) implements Stage {}

  /**
   * A bundle that is planned but not yet offered to the publisher. The next {@link #advance} offers
   * it if all its xTs are still waiting.
   */
  private record Planned(Attempt attempt, Bundle bundle) implements Stage {}

  private record Offered(Attempt attempt, Bundle bundle, Instant at) implements Stage {}

  private record Running(Attempt attempt, SlotRecord.StartSc instance) implements Stage {}

  private final DueWork work = new DueWork();

  private final PlannedRollups rollups = new PlannedRollups(work);
  private final XtWindow window;
  private final SoloSimulations soloSimulations;
  private final AttemptOrder order;
  private final Map<SortedSet<ChainId>, Stage> attempts = new LinkedHashMap<>();

  private OpenSlot slot;
  private XtTraffic traffic = XtTraffic.NOT_READ_YET;

  /** Creates a bundle scheduler that starts in the last slot recorded in the database. */
  public OfferScheduler(OfferRules rules, Store store, OpenSlot slot) {
    this.window = new XtWindow(rules, store);
    this.order = new AttemptOrder(window, rollups, work);
    this.soloSimulations = new SoloSimulations(window, rollups, work, order);
    this.slot = slot;
  }

  /** Tells the scheduler of persisted slot topic records, and the xT changes that they caused. */
  public void applied(
      List<SlotRecord> records, List<XtEventApplier.XtChange> changes, Instant now) {
    for (var record : records) {
      if (record instanceof SlotRecord.Opens opens) {
        opened(opens.opening());
      } else if (record instanceof SlotRecord.StartSc start) {
        started(start, records, now);
      } else if (record instanceof SlotRecord.Decided end) {
        decided(end, now);
      }
    }
    changes.forEach(change -> window.changed(change.after()));
  }

  private void opened(SlotOpening opening) {
    slot = new OpenSlot(opening.slot(), new TreeSet<>(opening.heads().keySet()));
    window.byRank().forEach(PendingXt::offerEnded);
    var undecided = opening.ledger().undecided().keySet();
    attempts
        .values()
        .removeIf(stage ->
            stage instanceof Running(_, var start) && !undecided.contains(start.instance()));
    // A bundle that was offered to the publisher but did not start before its slot ended is offered
    // again in the new slot. Its timeout keeps running.
    attempts.replaceAll((_, stage) ->
        stage instanceof Offered(var attempt, var bundle, _)
            ? new Planned(attempt, bundle)
            : stage);
  }

  /**
   * Records that voting on a bundle has started, and voids all other offers for its rollups. A
   * previous queue leader may have offered that bundle.
   */
  private void started(SlotRecord.StartSc instance, List<SlotRecord> batch, Instant now) {
    var chains = instance.bundle().chains();
    slot = new OpenSlot(slot.slot(), slot.chains(), instance.instance().sequence().next());
    window.byRank().stream()
        .filter(xt -> !Collections.disjoint(xt.chains, chains))
        .forEach(PendingXt::offerEnded);
    var attempt = Attempt.inherited(now);
    if (attempts.get(chains) instanceof Offered own) {
      attempt = own.attempt();
      // If the decision comes with the start, the queue lags and cannot tell when the vote began.
      if (batch.stream()
          .noneMatch(it ->
              it instanceof SlotRecord.Decided end && end.instance().equals(instance.instance()))) {
        var took = Duration.between(own.at(), now);
        attempt = attempt.withSealWait(order.group(chains).sizer.started(slot.slot(), took));
      }
    }
    attempts.keySet().removeIf(other -> !Collections.disjoint(other, chains));
    attempts.put(chains, new Running(attempt, instance));
  }

  private void decided(SlotRecord.Decided end, Instant now) {
    for (var stage : List.copyOf(attempts.values())) {
      if (stage instanceof Running(var attempt, var start)
          && start.instance().equals(end.instance())) {
        var chains = start.bundle().chains();
        if (end.decision() instanceof Decision.Commit(var votes)) {
          votes.forEach((chain, vote) ->
              rollups.get(chain).committed(start.bundle(), end.slot(), vote.ballot().candidate()));
        } else if (end.decision() instanceof Decision.Abort abort && abort.isForStalePlan()) {
          chains.forEach(chain -> rollups.get(chain).invalidateNext());
        }
        var xts = end.xts().stream().flatMap(id -> window.recall(id).stream()).toList();
        end(chains, AttemptOutcome.of(end.decision(), attempt, xts, now), xts, now);
        if (end.decision() instanceof Decision.Abort abort && abort.isForDeadline()) {
          // A passed deadline costs the xT's owners nothing. But if the xT is planned again, it
          // must run alone, or it would make one bundle after another fail.
          xts.stream().filter(xt -> abort.blamed().contains(xt.id)).forEach(xt -> xt.penalize(now));
        }
      }
    }
  }

  private void end(
      SortedSet<ChainId> chains, AttemptOutcome outcome, List<PendingXt> xts, Instant now) {
    order.group(chains).ended(outcome, requireNonNull(attempts.remove(chains)).attempt(), xts, now);
  }

  /** Loads new and cancelled xTs from the store. Call whenever the store may have changed. */
  public void refill(XtTraffic halt, Instant now) {
    traffic = halt;
    if (!slot.chains().isEmpty() && traffic != XtTraffic.NOT_READ_YET) {
      window.refill(slot, traffic == XtTraffic.OPEN, now);
    }
  }

  /** Handles a failed Kafka write, after which earlier offers and cancellations may be lost. */
  public void writeFailed() {
    window.byRank().stream().filter(PendingXt::mayStart).forEach(PendingXt::offered);
    attempts.values().removeIf(stage -> stage instanceof Offered);
  }

  /** Returns the simulations and sequencer calls that the service must start now. */
  public List<PlanningTask> takeTasks() {
    return work.takeTasks();
  }

  /**
   * Gives the scheduler the attributes of a rollup's next block, which it had requested.
   *
   * @param respondedAt when the sequencer responded, which may be well before {@code now}
   */
  public void announced(ChainId chain, AnnouncedBlock block, Instant respondedAt, Instant now) {
    rollups.get(chain).announced(block, respondedAt, now);
  }

  /** Handles the completed simulation of a bundle or of a single xT. */
  public void finished(PlanningTask task, Instant now) {
    switch (task) {
      case PlanningTask.Plan(var planner) -> planOf(planner).ifPresent(plan -> planned(plan, now));
      case PlanningTask.SoloSimulation solo -> soloSimulations.ended(solo, true, now);
      case PlanningTask.Announce _ ->
          throw new IllegalArgumentException("an announcement must end with a block");
    }
  }

  private void planned(RollupGroup.Plan plan, Instant now) {
    attempts.remove(plan.chains());
    var bundle = order.group(plan.chains()).planned(plan, now);
    bundle.ifPresent(it -> attempts.put(plan.chains(), new Planned(plan.attempt(), it)));
  }

  /** Handles a simulation or sequencer call that gave no result. This never aborts an xT. */
  public void failed(PlanningTask task, Optional<ChainId> offender, Instant now) {
    switch (task) {
      case PlanningTask.Plan(var planner) -> {
        offender.ifPresent(chain -> rollups.get(chain).failed(false, now));
        var late = new AttemptOutcome.Late(offender.map(Set::of).orElse(Set.of()));
        planOf(planner).ifPresent(plan -> end(plan.chains(), late, plan.xts(), now));
      }
      case PlanningTask.SoloSimulation solo -> soloSimulations.ended(solo, false, now);
      case PlanningTask.Announce(var chain) -> rollups.get(chain).failed(true, now);
    }
  }

  /**
   * Finds the bundle that this planner is working on. Returns empty if planning has timed out, or
   * another bundle has started on its rollups.
   */
  private Optional<RollupGroup.Plan> planOf(BundlePlanner planner) {
    return attempts.values().stream()
        .flatMap(stage -> stage instanceof Planning it ? Stream.of(it.plan()) : Stream.empty())
        .filter(plan -> plan.planner().equals(planner))
        .findFirst();
  }

  /** Returns the cancellations and offers that are due, in the order to publish them. */
  public List<ProtocolMessage> advance(Instant now) {
    work.reset();
    if (traffic == XtTraffic.NOT_READ_YET) {
      return List.of();
    }
    var messages = new ArrayList<ProtocolMessage>();
    for (var xt : window.byRank()) {
      if ((xt.isCancelled() || traffic != XtTraffic.OPEN) && xt.cancelOffer()) {
        messages.add(new XtCancellation(slot.slot(), xt.id));
        if (attempts.get(xt.chains) instanceof Offered it && it.bundle().ids().contains(xt.id)) {
          abandon(xt.chains, List.of(xt), now);
        }
      }
    }
    for (var chains : List.copyOf(attempts.keySet())) {
      offer(chains, now).ifPresent(messages::add);
      endIfOverdue(chains, now);
    }
    if (traffic == XtTraffic.OPEN) {
      window.orderByNonces();
      for (var plan : order.begin(attempts.keySet(), slot.slot(), now)) {
        attempts.put(plan.chains(), new Planning(plan.attempt(), plan));
        work.start(new PlanningTask.Plan(plan.planner()));
        endIfOverdue(plan.chains(), now);
      }
      soloSimulations.start(now);
    }
    return List.copyOf(messages);
  }

  /** Lists the backlogs of the overloaded sets of rollups, as of the scheduler's last run. */
  public List<Backlog> backlogs(Instant now) {
    return order.backlogs(now);
  }

  /** Lists the rollups of the open slot. */
  public Set<ChainId> chains() {
    return slot.chains();
  }

  /** Returns when the scheduler must run again even if no input arrives. */
  public Optional<Instant> wakeAt() {
    return work.wakeAt();
  }

  /** Times out planning that has taken a whole block time, or an offer that does not start. */
  private void endIfOverdue(SortedSet<ChainId> chains, Instant now) {
    if (attempts.get(chains) instanceof Planning(var attempt, var plan)
        && !work.waitsFor(attempt.beganAt().plus(order.group(chains).blockTime()), now)) {
      // Planning the bundle timed out. Simulate each xT alone to find its mailbox messages in
      // advance, or the next bundle would time out too.
      plan.xts().forEach(xt -> xt.requireSoloSimulation(now));
      end(chains, new AttemptOutcome.Late(Set.of()), plan.xts(), now);
    } else if (attempts.get(chains) instanceof Offered(var attempt, _, _)
        && !work.waitsFor(attempt.beganAt().plus(Attempt.TIMEOUT), now)) {
      end(chains, new AttemptOutcome.Unavailable(Set.of()), List.of(), now);
    }
  }

  /**
   * Abandons a bundle before voting starts. If a user has cancelled one of its xTs, that xT is
   * penalized. Other causes, such as a network-wide halt of xTs, penalize nobody.
   */
  private void abandon(SortedSet<ChainId> chains, List<PendingXt> gone, Instant now) {
    var offender = gone.stream().filter(PendingXt::isCancelled).findFirst();
    var blamed = offender.<AttemptOutcome>map(xt -> new AttemptOutcome.Blamed(xt, Set.of()));
    end(chains, blamed.orElse(new AttemptOutcome.Interrupted()), gone, now);
  }

  /**
   * Offers a planned bundle to the publisher, or abandons it if one of its xTs can no longer run.
   */
  private Optional<XtOffer> offer(SortedSet<ChainId> chains, Instant now) {
    if (!(attempts.get(chains) instanceof Planned(var attempt, var bundle))) {
      return Optional.empty();
    }
    var xts = bundle.ids().stream().flatMap(id -> window.find(id).stream()).toList();
    var gone = xts.stream().filter(xt -> !xt.isWaiting(now)).toList();
    if (traffic != XtTraffic.OPEN || xts.size() < bundle.size() || !gone.isEmpty()) {
      abandon(chains, gone, now);
      return Optional.empty();
    }
    xts.forEach(PendingXt::offered);
    attempts.put(chains, new Offered(attempt, bundle, now));
    return Optional.of(new XtOffer(new InstanceId(slot.slot(), slot.next()), bundle));
  }
}
