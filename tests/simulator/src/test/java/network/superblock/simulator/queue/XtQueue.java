package network.superblock.simulator.queue;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.leadership.LeaderFilter.Reading;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.XtWithdrawal;
import network.superblock.protocol.queue.OfferRules;
import network.superblock.protocol.queue.OfferWindow;
import network.superblock.protocol.queue.QueueOrder;
import network.superblock.protocol.queue.QueueRules;
import network.superblock.protocol.queue.XtEvent;
import network.superblock.protocol.queue.XtLifecycle;
import network.superblock.protocol.queue.XtStatus;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.kafka.Partition;
import network.superblock.simulator.kafka.Published;
import network.superblock.simulator.kafka.Topics;

/**
 * The queue: it offers what waits to the publisher and follows every xT to its end. Its database
 * outlives its processes and holds its place in each topic.
 */
public final class XtQueue {

  private static final QueueRules RULES = QueueRules.DEFAULT;

  private record Queued(XtRequest xt, long rank, Instant at, XtLifecycle.XtConstraints terms) {}

  private final Topics topics;
  private final XtLifecycle lifecycle = new XtLifecycle(RULES);
  private final OfferWindow window = new OfferWindow(new OfferRules(48, 24, Duration.ofSeconds(9)));
  private final Map<XtId, Queued> xts = new LinkedHashMap<>();
  private final Map<XtId, XtStatus> statuses = new LinkedHashMap<>();
  private final Map<Partition<?>, Long> places = new HashMap<>();
  private final Set<XtId> offered = new HashSet<>();
  private final Map<InstanceId, List<XtId>> started = new HashMap<>();
  private final Map<XtId, Slot> lastRun = new HashMap<>();
  private final Map<InstanceId, List<XtEvent>> early = new HashMap<>();
  private LeaderFilter filter = LeaderFilter.atStart();
  private Optional<Slot> open = Optional.empty();
  private Optional<RunningProcess> process = Optional.empty();

  public XtQueue(Topics topics) {
    this.topics = topics;
  }

  /** Goes on in a new process. */
  public void startIn(RunningProcess next) {
    process = Optional.of(next);
    forgetOffers();
    read(topics.slot(), this::follow);
    for (var verdicts : topics.verdicts().all()) {
      read(verdicts, this::follow);
    }
    read(topics.settlement(), this::follow);
    offerMore();
  }

  /** Takes a user's request; a known one changes nothing. */
  public void submit(XtRequest xt, int tip, Duration expiresIn) {
    var now = now();
    var rank = QueueOrder.rank(now, BigInteger.valueOf(tip), 0, RULES);
    var terms = new XtLifecycle.XtConstraints(xt.chains(), now.plus(expiresIn));
    if (xts.putIfAbsent(xt.id(), new Queued(xt, rank, now, terms)) != null) {
      return;
    }
    statuses.put(xt.id(), new XtStatus.Queued(0));
    offerMore();
  }

  /** A user wants the xT back. */
  public void withdraw(XtId id) {
    if (!statuses.containsKey(id)) {
      return;
    }
    var isOffered = offered.contains(id);
    apply(id, new XtEvent.WithdrawalRequested(isOffered));
    if (isOffered) {
      open.ifPresent(slot -> topics.xts().send(running(), new XtWithdrawal(slot, id)));
    }
  }

  /** Where each xT stands that was ever submitted. */
  public Map<XtId, XtStatus> statuses() {
    return statuses;
  }

  private <T> void read(Partition<T> partition, Consumer<T> receiver) {
    partition.read(
        running(),
        places.getOrDefault(partition, 0L),
        (offset, value) -> {
          places.put(partition, offset + 1);
          receiver.accept(value);
          offerMore();
        });
  }

  private void follow(Published entry) {
    var reading = filter.read(entry.writer(), entry.record());
    filter = reading.next();
    if (reading instanceof Reading.Accepted(var _, var record)) {
      fold(record);
    }
  }

  private void fold(SlotRecord record) {
    switch (record) {
      case SlotRecord.StartSlot start -> open(start.slot());
      case SlotRecord.RollBackAndStartSlot start -> {
        applyToAll(new XtEvent.RolledBackTo(start.opening().ledger().number()));
        open(start.slot());
      }
      case SlotRecord.StartSc start -> {
        started.put(start.instance(), start.bundle().ids());
        apply(start.instance(), new XtEvent.StartedAs(start.instance()));
        var known = early.remove(start.instance());
        if (known != null) {
          for (var event : known) {
            apply(start.instance(), event);
          }
        }
      }
      case SlotRecord.Decided decided -> {
        apply(decided.instance(), XtEvent.of(decided));
        if (!decided.putsOff()) {
          for (var xt : decided.xts()) {
            window.remove(xt);
            offered.remove(xt);
            lastRun.put(xt, decided.slot());
          }
        }
      }
      case SlotRecord.SlotClosed closed -> {
        if (closed.outcome() instanceof Outcome.Built built) {
          built
              .xts()
              .forEach((instance, _) ->
                  apply(instance, new XtEvent.SettledBy(instance, built.number())));
        }
      }
      case SlotRecord.LeaderClaim _,
          SlotRecord.VoteReleased _,
          SlotRecord.AdoptCandidate _,
          SlotRecord.RequestSeal _ -> {}
    }
  }

  private void follow(ProtocolMessage message) {
    switch (message) {
      case BlockVerdict.Accepted block -> included(block);
      case SuperblockStatus.Published e ->
          applyToAll(new XtEvent.PublishedOnL1(e.number(), e.l1Transaction()));
      case SuperblockStatus.Included _ -> {}
      case SuperblockStatus.Finalized e ->
          applyToAll(new XtEvent.FinalizedOnL1(e.number(), e.l1Transaction()));
      case SuperblockStatus.Reorged e -> applyToAll(new XtEvent.ReorgedOut(e.number()));
      default -> {}
    }
  }

  private void included(BlockVerdict.Accepted block) {
    for (var instance : block.xts()) {
      apply(instance, new XtEvent.IncludedIn(instance, block.chain(), block.head().ref()));
    }
  }

  /** Another topic may tell of an instance before the slot topic tells of its start. */
  private void apply(InstanceId instance, XtEvent event) {
    var bundle = started.get(instance);
    if (bundle == null) {
      early.computeIfAbsent(instance, _ -> new ArrayList<>()).add(event);
    } else {
      for (var xt : bundle) {
        apply(xt, event);
      }
    }
  }

  private void open(Slot slot) {
    open = Optional.of(slot);
    forgetOffers();
    applyToAll(new XtEvent.SlotStarted());
  }

  private void offerMore() {
    if (open.isEmpty()) {
      return;
    }
    var waiting = new ArrayList<OfferWindow.WaitingXt>();
    statuses.forEach((id, status) -> {
      var xt = of(id);
      if (status instanceof XtStatus.Queued(var attempts) && mayRun(id, attempts)) {
        waiting.add(new OfferWindow.WaitingXt(id, xt.rank(), xt.terms().participants(), xt.at()));
      }
    });
    for (var next : window.fill(waiting, now())) {
      offer(next.id(), open.get());
    }
  }

  /** As the service's query for candidates: from the second abort on, an xT runs once a slot. */
  private boolean mayRun(XtId id, int attempts) {
    return attempts < 2 || !open.equals(Optional.ofNullable(lastRun.get(id)));
  }

  private void offer(XtId id, Slot slot) {
    if (!(statuses.get(id) instanceof XtStatus.Queued(var attempts))) {
      return;
    }
    var xt = of(id);
    var offer =
        new XtOffer(
            slot, attempts, xt.xt(), id, xt.rank(), xt.at(), xt.terms().expiresAt(), List.of());
    offered.add(id);
    topics.xts().send(running(), offer);
  }

  private void forgetOffers() {
    window.clear();
    offered.clear();
  }

  private void applyToAll(XtEvent event) {
    for (var id : xts.keySet()) {
      apply(id, event);
    }
  }

  private void apply(XtId id, XtEvent event) {
    statuses.computeIfPresent(
        id, (_, status) -> lifecycle.on(status, event, of(id).terms(), now()));
  }

  private Queued of(XtId id) {
    var xt = xts.get(id);
    if (xt == null) {
      throw new IllegalArgumentException("no xT " + id + " was ever queued");
    }
    return xt;
  }

  private Instant now() {
    return running().now();
  }

  private RunningProcess running() {
    return process.orElseThrow(() -> new IllegalStateException("the queue was never started"));
  }
}
