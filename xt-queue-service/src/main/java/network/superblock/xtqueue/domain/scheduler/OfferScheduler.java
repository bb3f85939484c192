package network.superblock.xtqueue.domain.scheduler;

import static java.util.Objects.requireNonNull;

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
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.XtWithdrawal;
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
 * Decides which xTs the queue's leader screens, plans and offers, and when. A group of rollups has
 * its <i>turn</i> from the start of a plan to the decision, and no other group uses these rollups
 * meanwhile. Only one thread may use it. See docs/spec/queue.md, "Plans", "Screening", and
 * docs/policy/credit.md, "Waste".
 */
public final class OfferScheduler {

  /**
   * An xT that the store has marked for the open slot.
   *
   * @param owners whose credit and strikes count for it: its signers, or the user of a relayed
   *     order. There are none if anybody may have sent it again
   * @param credit the gas that its owners could stake for it beyond what they have staked
   * @param queued false if it runs, or if its user has withdrawn it
   */
  public record WindowXt(
      XtRequest request,
      long rank,
      Instant expiresAt,
      List<Address> signers,
      List<Address> owners,
      CallerName caller,
      boolean covered,
      long credit,
      boolean queued) {}

  /** A waiting xT that may run in the open slot. */
  public record WaitingXt(
      XtId id, long rank, SortedSet<ChainId> chains, boolean covered, CallerName caller) {}

  /**
   * Asks for the best covered xTs that name a chain, or the best others, but not of these callers.
   */
  public record Room(ChainId chain, boolean covered, int places, List<String> without) {}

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

  private record Planning(Turn turn, RollupGroup.Plan plan) implements Stage {}

  /** The plan waits for the next call of {@link #advance}, which has the newest marks. */
  private record Planned(Turn turn, Bundle bundle) implements Stage {}

  private record Offered(Turn turn, Bundle bundle) implements Stage {}

  private record Running(Turn turn, SlotRecord.StartSc instance) implements Stage {}

  private final DueWork work = new DueWork();

  private final PlannedRollups rollups = new PlannedRollups(work);
  private final XtWindow window;
  private final Screenings screenings;
  private final TurnOrder order;
  private final Map<SortedSet<ChainId>, Stage> turns = new LinkedHashMap<>();

  private Set<ChainId> neededNodes = Set.of();
  private OpenSlot slot;
  private XtTraffic traffic = XtTraffic.NOT_READ_YET;

  /** Starts in the slot that the store has folded last. */
  public OfferScheduler(OfferRules rules, Store store, OpenSlot slot) {
    this.window = new XtWindow(rules, store);
    this.order = new TurnOrder(window, rollups, work);
    this.screenings = new Screenings(window, rollups, work, order);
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
        stage instanceof Offered(var turn, var bundle) ? new Planned(turn, bundle) : stage);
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
        var chains = start.bundle().chains();
        if (end.decision() instanceof Decision.Commit(var votes)) {
          votes.forEach((chain, vote) ->
              rollups.get(chain).committed(start.bundle(), end.slot(), vote.ballot().candidate()));
        } else if (end.decision() instanceof Decision.Abort abort && abort.isForStalePlan()) {
          chains.forEach(chain -> rollups.get(chain).forgetNext());
        }
        var xts = end.xts().stream().flatMap(id -> window.recall(id).stream()).toList();
        end(chains, Ending.of(end.decision(), turn, xts, now), xts, now);
      }
    }
  }

  private void end(SortedSet<ChainId> chains, Ending ending, List<PendingXt> xts, Instant now) {
    order.group(chains).ended(ending, requireNonNull(turns.remove(chains)).turn(), xts, now);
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
      case PlanningTask.Plan(var planner) -> planOf(planner).ifPresent(plan -> planned(plan, now));
      case PlanningTask.Screen screen -> screenings.ended(screen, true, now);
      case PlanningTask.Announce _ -> throw new IllegalArgumentException("it has an answer");
    }
  }

  private void planned(RollupGroup.Plan plan, Instant now) {
    turns.remove(plan.chains());
    var bundle = order.group(plan.chains()).planned(plan, now);
    bundle.ifPresent(it -> turns.put(plan.chains(), new Planned(plan.turn(), it)));
  }

  /** Ends a task that got no definite answer, which never aborts an xT. */
  public void failed(PlanningTask task, Optional<ChainId> culprit, Instant now) {
    switch (task) {
      case PlanningTask.Plan(var planner) -> {
        culprit.ifPresent(chain -> rollups.get(chain).failed(false, now));
        var late = new Ending.Late(culprit.map(Set::of).orElse(Set.of()));
        planOf(planner).ifPresent(plan -> end(plan.chains(), late, plan.xts(), now));
      }
      case PlanningTask.Screen screen -> screenings.ended(screen, false, now);
      case PlanningTask.Announce(var chain) -> rollups.get(chain).failed(true, now);
    }
  }

  /** Finds the turn that waits for this planner, unless a start or its time has ended it. */
  private Optional<RollupGroup.Plan> planOf(BundlePlanner planner) {
    return turns.values().stream()
        .flatMap(stage -> stage instanceof Planning it ? Stream.of(it.plan()) : Stream.empty())
        .filter(plan -> plan.planner().equals(planner))
        .findFirst();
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
        if (turns.get(xt.chains) instanceof Offered it && it.bundle().ids().contains(xt.id)) {
          giveUp(xt.chains, List.of(xt), now);
        }
      }
    }
    for (var chains : List.copyOf(turns.keySet())) {
      offer(chains, now).ifPresent(messages::add);
      endIfOverdue(chains, now);
    }
    if (traffic == XtTraffic.OPEN) {
      window.orderByNonces();
      for (var plan : order.begin(turns.keySet(), slot.slot(), now)) {
        turns.put(plan.chains(), new Planning(plan.turn(), plan));
        work.start(new PlanningTask.Plan(plan.planner()));
        endIfOverdue(plan.chains(), now);
      }
      screenings.start(now);
    }
    neededNodes = new TreeSet<>(rollups.asked());
    turns.forEach((chains, stage) -> {
      if (stage.turn().draftGas() == 0 && work.waitsFor(stage.turn().votesUntil(), now)) {
        neededNodes.addAll(chains);
      }
    });
    return messages;
  }

  /**
   * Lists the rollups whose planning nodes are needed for the first bundle of a block, as of the
   * last {@link #advance}. They import its parent, plan it, or check its candidate block.
   */
  public Set<ChainId> neededNodes() {
    return Set.copyOf(neededNodes);
  }

  /** Lists the groups that are overloaded, as of the last {@link #advance}. */
  public List<Backlog> backlogs(Instant now) {
    return order.backlogs(now);
  }

  /** Lists the rollups of the open slot. */
  public Set<ChainId> chains() {
    return slot.chains();
  }

  /** Returns when {@link #advance} has something to do without any other input. */
  public Optional<Instant> wakeAt() {
    return work.wakeAt();
  }

  /** Ends a plan that has taken a whole block, or an offer that does not start. */
  private void endIfOverdue(SortedSet<ChainId> chains, Instant now) {
    if (turns.get(chains) instanceof Planning(var turn, var plan)
        && !work.waitsFor(turn.beganAt().plus(order.group(chains).blockTime()), now)) {
      // Without seeds the next plan would take as long.
      plan.xts().forEach(PendingXt::screenOnce);
      end(chains, new Ending.Late(Set.of()), plan.xts(), now);
    } else if (turns.get(chains) instanceof Offered(var turn, _)
        && !work.waitsFor(turn.beganAt().plus(Turn.PATIENCE), now)) {
      end(chains, new Ending.Unavailable(Set.of()), List.of(), now);
    }
  }

  /** Ends a turn whose bundle must not start. A withdrawal has spoiled it, but a halt has not. */
  private void giveUp(SortedSet<ChainId> chains, List<PendingXt> gone, Instant now) {
    var culprit = gone.stream().filter(xt -> xt.isWithdrawn).findFirst();
    var spoiled = culprit.<Ending>map(xt -> new Ending.Spoiled(xt, Set.of()));
    end(chains, spoiled.orElse(new Ending.Interrupted()), gone, now);
  }

  /** Offers a finished plan whose xTs all still wait. */
  private Optional<XtOffer> offer(SortedSet<ChainId> chains, Instant now) {
    if (!(turns.get(chains) instanceof Planned(var turn, var bundle))) {
      return Optional.empty();
    }
    var xts = bundle.ids().stream().flatMap(id -> window.find(id).stream()).toList();
    var gone = xts.stream().filter(xt -> !xt.isWaiting(now)).toList();
    if (traffic != XtTraffic.OPEN || xts.size() < bundle.size() || !gone.isEmpty()) {
      giveUp(chains, gone, now);
      return Optional.empty();
    }
    for (var xt : xts) {
      xt.mayStart = true;
      xt.isWithdrawalSent = false;
    }

    turns.put(chains, new Offered(turn, bundle));
    return Optional.of(new XtOffer(new InstanceId(slot.slot(), slot.next()), bundle));
  }
}
