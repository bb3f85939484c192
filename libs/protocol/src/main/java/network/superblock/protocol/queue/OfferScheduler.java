package network.superblock.protocol.queue;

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
import java.util.function.BiConsumer;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.XtWithdrawal;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;
import network.superblock.protocol.queue.RollupGroup.Turn;

/**
 * Decides which xTs the queue's leader screens, plans and offers, and when. A group of rollups has
 * its <i>turn</i> from the start of a plan to the decision, and no other group uses these rollups
 * meanwhile. Only one thread may use it. See docs/spec/queue.md, "Plans", "Screening", and
 * docs/policy/credit.md, "Waste".
 */
public final class OfferScheduler {

  /** An offer that is written again after a seal gets at least this long to start. */
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(100);

  /**
   * An xT that the store has marked for the open slot.
   *
   * @param credit the gas that its signers could stake for it beyond what they have staked
   * @param queued false if it runs, or if its user has withdrawn it
   */
  public record WindowXt(
      XtRequest request,
      long rank,
      Instant expiresAt,
      List<Address> signers,
      boolean covered,
      long credit,
      boolean queued) {}

  /** Asks for the best covered xTs that name a chain, or for the best others. */
  public record Room(ChainId chain, boolean covered, int places) {}

  /** The queue's durable xTs. After a call has failed, the scheduler must be replaced. */
  public interface Store {

    /** Lists the xTs that are marked for a slot. */
    List<WindowXt> offered(Slot slot);

    /** Lists the marked xTs that are withdrawn or replaced. */
    List<XtId> toWithdraw(Slot slot);

    /** Finds the best xTs for each room that are not marked and may run in the open slot. */
    List<WaitingXt> candidates(List<Room> rooms, Instant now);

    /** Marks those of the xTs for the slot that are still candidates, and returns them. */
    List<WindowXt> mark(List<XtId> xts, Slot slot);

    /** Returns the messages of an xT that has passed a screening before its user signed it. */
    default Optional<List<MailboxMessage>> prepared(XtRequest xt) {
      return Optional.empty();
    }

    /** Aborts an xT that has failed its screening, if it still waits. No offer of it can start. */
    void abort(XtId xt, AbortReason reason, Instant now);
  }

  /** Says how far a group's turn has come. */
  private sealed interface Stage {
    Turn turn();
  }

  private record Planning(Turn turn, PlanningTask.Plan task) implements Stage {}

  /** The plan waits for the next call of {@link #advance}, which has the newest marks. */
  private record Planned(Turn turn, Bundle bundle, Instant at) implements Stage {}

  private record Offered(Turn turn, XtOffer offer, Instant at) implements Stage {}

  private record Running(Turn turn, SlotRecord.StartSc instance) implements Stage {}

  private final DueWork work = new DueWork();
  private final BackOff backOff = new BackOff();
  private final PlannedRollups rollups = new PlannedRollups(work);
  private final XtWindow window;
  private final Screenings screenings;
  private final TurnOrder order;
  private final Map<SortedSet<ChainId>, Stage> turns = new LinkedHashMap<>();

  private OpenSlot slot;
  private XtTraffic traffic = XtTraffic.NOT_READ_YET;

  /** Starts in the slot that the store has folded last. */
  public OfferScheduler(OfferRules rules, Store store, OpenSlot slot) {
    this.window = new XtWindow(rules, store);
    this.screenings = new Screenings(window, rollups, work);
    this.order = new TurnOrder(window, rollups, backOff, work);
    this.slot = slot;
  }

  // The log and the store

  /** Takes the slot records of a fold in their order, and what the fold has changed. */
  public void folded(List<SlotRecord> records, List<XtEventApplier.XtChange> changes, Instant now) {
    for (var record : records) {
      if (record instanceof SlotRecord.Opens opens) {
        opened(opens.opening());
      } else if (record instanceof SlotRecord.StartSc start) {
        started(start, now);
      } else if (record instanceof SlotRecord.Decided end) {
        decided(end, now);
      }
    }
    changes.forEach(change -> window.changed(change.after()));
  }

  private void opened(SlotOpening opening) {
    slot = new OpenSlot(opening.slot(), new TreeSet<>(opening.heads().keySet()));
    window.byRank().forEach(xt -> xt.mayStart = false);
    turns.values().removeIf(stage -> stage instanceof Running);
    // The plan of an offer that has met the seal is as good in the new slot, but gets no more time.
    turns.replaceAll((_, stage) ->
        stage instanceof Offered(var turn, var offer, var at)
            ? new Planned(turn, offer.bundle(), at)
            : stage);
  }

  /**
   * Marks a bundle as running, and voids all other offers for its rollups. An earlier leader may
   * have offered that bundle.
   */
  private void started(SlotRecord.StartSc instance, Instant now) {
    var chains = instance.bundle().chains();
    slot = new OpenSlot(slot.slot(), slot.chains(), instance.instance().sequence().next());
    window.byRank().forEach(xt -> xt.mayStart &= Collections.disjoint(xt.chains, chains));
    var turn = turns.get(chains) instanceof Offered own ? own.turn() : Turn.inherited(now);
    turns.keySet().removeIf(other -> !Collections.disjoint(other, chains));
    turns.put(chains, new Running(turn, instance));
  }

  private void decided(SlotRecord.Decided end, Instant now) {
    for (var stage : List.copyOf(turns.values())) {
      if (stage instanceof Running(var turn, var start)
          && start.instance().equals(end.instance())) {
        var group = order.group(start.bundle().chains());
        turns.remove(group.chains);
        switch (end.decision()) {
          case Decision.Commit commit -> {
            commit
                .votes()
                .forEach((chain, vote) ->
                    rollups
                        .get(chain)
                        .committed(start.bundle(), end.slot(), vote.ballot().candidate()));
            group.committed(turn, window.recall(end.xts()), commit, now);
          }
          case Decision.Abort abort -> group.aborted(turn, window.recall(end.xts()), abort, now);
        }
      }
    }
  }

  /** Reads the store for new and withdrawn xTs. Call it whenever the store may have changed. */
  public void refill(XtTraffic halt, Instant now) {
    traffic = halt;
    if (!slot.chains().isEmpty() && traffic != XtTraffic.NOT_READ_YET) {
      window.refill(slot, traffic == XtTraffic.OPEN, now);
    }
  }

  /** Notes that some of the messages so far may not have reached the topic. */
  public void writeFailed() {
    window.byRank().forEach(xt -> xt.isWithdrawalSent = false);
    turns.values().removeIf(stage -> stage instanceof Offered);
  }

  // The tasks

  /** Returns the tasks that must start now. */
  public List<PlanningTask> takeTasks() {
    return work.takeTasks();
  }

  /**
   * Ends a {@link PlanningTask.Announce}.
   *
   * @param answeredAt when the sequencer answered, before the wait for the planning node
   */
  public void announced(ChainId chain, AnnouncedBlock block, Instant answeredAt, Instant now) {
    rollups.get(chain).announced(block, answeredAt, now);
  }

  /** Ends a plan or a screening whose planner has no next round. */
  public void finished(PlanningTask task, Instant now) {
    switch (task) {
      case PlanningTask.Plan plan ->
          endPlanning(
              plan,
              (group, turn) -> {
                var bundle = group.planned(turn, plan.planner(), window, now);
                bundle.ifPresent(it -> turns.put(group.chains, new Planned(turn, it, now)));
              });
      case PlanningTask.Screen screen -> screenings.finished(screen, now);
      case PlanningTask.Announce _ -> throw new IllegalArgumentException("it has an answer");
    }
  }

  /** Ends a task that got no definite answer, which never aborts an xT. */
  public void failed(PlanningTask task, Optional<ChainId> culprit, Instant now) {
    switch (task) {
      case PlanningTask.Plan plan ->
          endPlanning(
              plan,
              (group, turn) -> {
                var failing = culprit.map(Set::of).orElse(group.chains);
                failing.forEach(chain -> rollups.get(chain).failed(false, now));
                backOff.charge(new BackOff.Rollups(failing), turn.wasteAt(now), now);
                var xts = window.recall(List.copyOf(plan.planner().seeds().keySet()));
                group.unanswered(turn, xts, now);
              });
      case PlanningTask.Screen screen -> screenings.failed(screen, now);
      case PlanningTask.Announce(var chain) -> rollups.get(chain).failed(true, now);
    }
  }

  /** Ends the turn that waits for this task, unless a start has ended it already. */
  private void endPlanning(PlanningTask.Plan task, BiConsumer<RollupGroup, Turn> then) {
    for (var chains : List.copyOf(turns.keySet())) {
      if (turns.get(chains) instanceof Planning(var turn, var own) && own.equals(task)) {
        turns.remove(chains);
        then.accept(order.group(chains), turn);
      }
    }
  }

  // The decisions

  /** Returns the withdrawals and offers that are due, in the order in which to write them. */
  public List<ProtocolMessage> advance(Instant now) {
    work.reset();
    if (traffic == XtTraffic.NOT_READ_YET) {
      return List.of();
    }
    var messages = new ArrayList<ProtocolMessage>();
    for (var xt : window.byRank()) {
      if (xt.mayStart && !xt.isWithdrawalSent && (xt.isWithdrawn || traffic != XtTraffic.OPEN)) {
        xt.isWithdrawalSent = true;
        messages.add(new XtWithdrawal(slot.slot(), xt.id));
        if (turns.get(xt.chains) instanceof Offered(var turn, var offer, _) && holds(offer, xt)) {
          turns.remove(xt.chains);
          order.group(xt.chains).chargeCulprits(List.of(xt), turn, now);
        }
      }
    }
    for (var chains : List.copyOf(turns.keySet())) {
      offer(chains, now).ifPresent(messages::add);
    }
    if (traffic == XtTraffic.OPEN) {
      window.orderByNonces();
      order
          .begin(turns.keySet(), slot.slot(), now)
          .forEach((chains, plan) -> {
            var task = new PlanningTask.Plan(plan.planner());
            turns.put(chains, new Planning(plan.turn(), task));
            work.start(task);
          });
      screenings.start(now);
    }
    work.need(rollups.asked());
    turns.forEach((chains, stage) -> {
      if (work.waitsFor(order.group(chains).behindUntil, now)
          || (stage.turn().draftGas() == 0 && work.waitsFor(stage.turn().votesUntil(), now))) {
        work.need(chains);
      }
    });
    return messages;
  }

  /**
   * Lists the rollups whose planning nodes are needed for the first bundle of a block, as of the
   * last {@link #advance}. They import its parent, plan it, or check its candidate block. A group
   * that is behind needs them all the time, since more xTs would only wait.
   */
  public Set<ChainId> neededNodes() {
    return work.neededNodes();
  }

  /** Returns when {@link #advance} has something to do without any other input. */
  public Optional<Instant> wakeAt() {
    return work.wakeAt();
  }

  private static boolean holds(XtOffer offer, PendingXt xt) {
    return offer.bundle().xts().contains(xt.request());
  }

  /** Offers a finished plan whose xTs all still wait, and gives up an offer that does not start. */
  private Optional<XtOffer> offer(SortedSet<ChainId> chains, Instant now) {
    if (turns.get(chains) instanceof Offered(_, _, var at)
        && !work.waitsFor(at.plus(BackOff.PATIENCE), now)) {
      turns.remove(chains);
      backOff.charge(new BackOff.Rollups(chains), BackOff.PATIENCE, now);
    }
    if (!(turns.get(chains) instanceof Planned(var turn, var bundle, var plannedAt))) {
      return Optional.empty();
    }
    var xts = bundle.ids().stream().flatMap(id -> window.find(id).stream()).toList();
    var gone = xts.stream().filter(xt -> !xt.isWaiting(now)).toList();
    if (traffic != XtTraffic.OPEN || xts.size() < bundle.size() || !gone.isEmpty()) {
      turns.remove(chains);
      order.group(chains).chargeCulprits(gone, turn, now);
      return Optional.empty();
    }
    for (var xt : xts) {
      xt.mayStart = true;
      xt.isWithdrawalSent = false;
    }
    var offer = new XtOffer(new InstanceId(slot.slot(), slot.next()), bundle);
    turns.put(chains, new Offered(turn, offer, plannedAt));
    var givenUpAt = List.of(plannedAt.plus(BackOff.PATIENCE), now.plus(SHORTEST_WAIT));
    var _ = work.waitsFor(Collections.max(givenUpAt), now);
    return Optional.of(offer);
  }
}
