package network.superblock.xtqueue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import network.superblock.messages.Topic;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.kafka.ReadFrom;
import network.superblock.service.kafka.Receiver;
import network.superblock.service.kafka.SlotReceiver;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.postgres.LeaderLoop;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.xtqueue.domain.scheduler.PlanningTask;
import network.superblock.xtqueue.domain.status.RecordBatch;
import network.superblock.xtqueue.domain.status.XtTransition;
import network.superblock.xtqueue.postgres.OfferRepository;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.postgres.StoredWork;
import network.superblock.xtqueue.simulation.PlanningTaskRunner;
import network.superblock.xtqueue.simulation.PreparedPlans;
import network.superblock.xtqueue.xt.XtReasons;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;

/** Applies Kafka records to the store, plans and offers bundles, and expires xTs. */
@Component
@Scope("prototype")
final class QueueLeader extends LeaderLoop<QueueLeader.Input> {

  private static final Logger log = LoggerFactory.getLogger(QueueLeader.class);
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration PRUNE_INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_UNSTORED_VERDICTS = 32;

  sealed interface Input {}

  private record SlotRead(SlotEntry entry) implements Input {}

  private record TopicRead(ReceivedRecord record) implements Input {}

  /**
   * Signals that any xTs lost in a Postgres restore have been recovered from Kafka, so the leader
   * can read verdicts without meeting an unknown xT.
   */
  private record Rebuilt(TopicReader reader) implements Input {}

  /** Signals that a new queue leader has caught up with the Kafka slot topic. */
  private record BacklogRead() implements Input {}

  private record Notified(StoredWork kind) implements Input {}

  private record TaskEnded(OfferWriter startedBy, PlanningTaskRunner.Result result)
      implements Input {}

  private record HeldBackChecked() implements Input {}

  private record Ticked(Instant due) implements Input {}

  /** The scheduler has asked to run again at this time. */
  private record Woken(Instant due) implements Input {}

  private final QueueStore store;
  private final TopicClients topics;
  private final Supplier<OfferWriter> newOffers;
  private final PlanningTaskRunner tasks;
  private final SharedOverload overload;
  private final HeldBackChecks heldBack;
  private final InstantSource clock;
  private final QueueMeters meters;
  private final Lease lease;
  private final Set<StoredWork> pendingNotices = ConcurrentHashMap.newKeySet();
  private final Disposable.Swap checking = Disposables.swap();

  private final XtRebuilder rebuilder;
  private OfferWriter offers;
  private boolean isBacklogRead;
  private boolean isChecking;
  private int planningTasks;
  private LogPosition position;
  // Buffers legs' execution results until the bundle's decision, to persist both at once.
  private RecordBatch batch = new RecordBatch();
  private List<SlotRecord> slotRecords = new ArrayList<>();
  private Instant wakeAt = Instant.MAX;
  private Instant tickedAt = Instant.MIN;
  private Instant tickAt = Instant.EPOCH;
  private Instant pruneAt = Instant.MIN;
  // The kinds of work, such as xTs to offer or expire, that may be pending in Postgres. While this
  // set is empty, the leader does not poll Postgres.
  private final Set<StoredWork> work = EnumSet.allOf(StoredWork.class);
  private boolean needsRefill = true;

  QueueLeader(
      QueueStore store,
      XtRebuilder rebuilder,
      TopicClients topics,
      OfferRepository offerRows,
      TopicWriter offerTopic,
      PlanningTaskRunner tasks,
      SharedOverload overload,
      PreparedPlans prepared,
      HeldBackChecks heldBack,
      XtQueueProperties queue,
      XtHaltSwitch haltSwitch,
      InstantSource clock,
      QueueMeters meters) {
    super(new InboxOptions("queue", /* capacity= */ 4096, /* maxBatch= */ 512));
    this.store = store;
    this.rebuilder = rebuilder;
    this.topics = topics;
    this.tasks = tasks;
    this.overload = overload;
    this.heldBack = heldBack;
    this.clock = clock;
    this.meters = meters;
    this.lease = store.takeOver();
    this.newOffers =
        () ->
            new OfferWriter(
                offerRows,
                store,
                work,
                prepared,
                this::failedSoloSimulation,
                lease,
                offerTopic,
                queue.offerRules(),
                haltSwitch,
                meters);
    this.offers = newOffers.get();
    this.position = lease.position();
  }

  @Override
  protected void open() {
    // Recover lost xTs first: Postgres may have been restored while the service was running.
    var reader = rebuilder.open();
    onClose(reader::close);
    reader.caughtUp().thenRun(() -> inbox().at(Instant.EPOCH, new Rebuilt(reader)));
  }

  private void readTopics() {
    var candidates = new VerdictBarrier(() -> topics.ends(Set.of(Topic.BLOCK_VERDICT)));
    Receiver outcomes =
        records -> {
          for (var record : records) {
            inbox().put(new TopicRead(record));
            candidates.delivered(record.message());
          }
        };
    var offsets = ReadFrom.offsets(lease.position().others());
    var outcomeReader =
        topics.read("outcomes", Set.of(Topic.BLOCK_VERDICT, Topic.SUPERBLOCK), offsets, outcomes);
    onClose(outcomeReader::close);
    SlotReceiver slots =
        entries -> {
          candidates.await(entries.stream().map(SlotEntry::record).toList(), outcomeReader::next);
          for (var entry : entries) {
            inbox().put(new SlotRead(entry));
          }
        };
    var slotReader = topics.readSlots("slots", lease.position().slot(), slots);
    onClose(slotReader::close);
    slotReader.caughtUp().thenRun(() -> inbox().at(clock.instant(), new BacklogRead()));
    onClose(checking::dispose);
  }

  @Override
  protected void notified(String payload) {
    notice(StoredWork.valueOf(payload));
  }

  private void notice(StoredWork kind) {
    if (pendingNotices.add(kind)) {
      inbox().at(Instant.EPOCH, new Notified(kind));
    }
  }

  @Override
  protected void step(List<Input> inputs) {
    for (var input : inputs) {
      switch (input) {
        case SlotRead(var entry) when !position.isPast(entry) -> {
          position = position.after(entry);
          batch.add(entry.record(), entry.timestamp());
          slotRecords.add(entry.record());
        }
        case TopicRead(var record) when !position.isPast(record) -> {
          // Persist the buffered Kafka records before a block's execution results, so that an xT's
          // history shows its commit before any correction of its results.
          if (record.message() instanceof BlockVerdict.Accepted block
              && !block.results().isEmpty()
              && !batch.isEmpty()) {
            flush();
          }
          position = position.after(record);
          batch.add(record.message(), record.timestamp());
        }
        case Rebuilt(var reader) -> {
          reader.close();
          rebuilder.checkLineage();
          readTopics();
        }
        case BacklogRead _ -> {
          if (!batch.isEmpty()) {
            flush();
          }
          store.cancelRestored(clock.instant()).forEach(this::report);
          isBacklogRead = true;
          inbox().at(Instant.EPOCH, new Ticked(Instant.EPOCH));
        }
        case Notified(var kind) -> {
          pendingNotices.remove(kind);
          work.add(kind);
          needsRefill = true;
        }
        case TaskEnded(var startedBy, var result) -> {
          if (startedBy.equals(offers)) {
            offers.ended(result, clock.instant());
          }
          planningTasks -= result.task() instanceof PlanningTask.SoloSimulation ? 0 : 1;
        }
        case HeldBackChecked _ -> isChecking = false;
        case Woken(var due) when due.equals(wakeAt) -> wakeAt = Instant.MAX;
        case SlotRead _, TopicRead _, Ticked _, Woken _ -> {}
      }
    }
    if ((!batch.isEmpty() && !slotRecords.isEmpty())
        || batch.withResults.size() >= MAX_UNSTORED_VERDICTS) {
      flush();
    }
    // Do not expire or plan xTs before the log is replayed: a queued xT may already have run.
    if (!isBacklogRead) {
      return;
    }
    var now = clock.instant();
    // If the system clock was set back, every timer may be far in the future. So expire and prune
    // now, and schedule from the stored state, as a new leader does.
    var wasSetBack = now.isBefore(tickedAt);
    if (wasSetBack) {
      pruneAt = now;
      offers = newOffers.get();
      work.addAll(EnumSet.allOf(StoredWork.class));
    }
    if (wasSetBack || inputs.contains(new Ticked(tickAt))) {
      tick(now);
    }
    schedule();
    // Write buffered Kafka records to Postgres at once only if no bundle is being planned, because
    // the write would delay the planning.
    if (!batch.isEmpty() && planningTasks == 0) {
      flush();
      schedule();
    }
  }

  private void schedule() {
    if (needsRefill) {
      needsRefill = false;
      offers.refill(clock.instant());
    }
    offers.writeDue(clock.instant());
    overload.publish(offers.overload(clock.instant()));
    startTasks();
  }

  /** Starts asynchronous rollup calls and the scheduler's timer. Results arrive in the inbox. */
  private void startTasks() {
    var startedBy = offers;
    for (var task : offers.takeTasks()) {
      planningTasks += task instanceof PlanningTask.SoloSimulation ? 0 : 1;
      tasks.start(task, result -> inbox().at(Instant.EPOCH, new TaskEnded(startedBy, result)));
    }
    var wanted = offers.wakeAt().orElse(Instant.MAX);
    if (wanted.isBefore(wakeAt)) {
      wakeAt = wanted;
      inbox().at(wanted, new Woken(wanted));
    }
    if (work.contains(StoredWork.HELD_BACK) && !isChecking) {
      isChecking = true;
      var round = heldBack.round().thenReturn(new HeldBackChecked());
      checking.replace(round.subscribe(checked -> inbox().at(Instant.EPOCH, checked)));
    }
  }

  private void flush() {
    batch.lastValid().ifPresent(this::rollBack);
    var applier = store.update(lease, batch, position, clock.instant());
    var changes = applier.changes();
    offers.applied(slotRecords, changes, clock.instant());
    batch = new RecordBatch();
    slotRecords = new ArrayList<>();
    // If an xT is waiting again, for example because its offer ended with the slot, reload the
    // waiting xTs now. Waiting for Postgres's notification would delay the next offer.
    if (changes.stream().anyMatch(change -> change.after().isWaiting())) {
      work.addAll(List.of(StoredWork.CANDIDATE, StoredWork.CANCELLED));
    }
    needsRefill = true;
    applier.transitions().forEach(this::report);
  }

  private void rollBack(SuperblockNumber lastValid) {
    List<XtTransition> voided;
    do {
      voided = store.rollBack(lease, lastValid, clock.instant());
      voided.forEach(this::report);
    } while (!voided.isEmpty());
  }

  private void tick(Instant now) {
    // Persist the buffered Kafka records before pruning old xTs. Pruning stores the current Kafka
    // offsets, so a crash after it would otherwise lose these records.
    if (!batch.isEmpty() || !batch.withResults.isEmpty()) {
      flush();
    }
    var hasMore = false;
    if (!work.isEmpty()) {
      work.clear();
      work.addAll(store.work(now));
    }
    if (work.contains(StoredWork.EXPIRED)) {
      var expired = store.expire(now);
      expired.forEach(this::report);
      hasMore = expired.size() == QueueStore.BATCH_SIZE;
    }
    if (!now.isBefore(pruneAt)) {
      if (store.prune(lease, position, now) == QueueStore.BATCH_SIZE) {
        hasMore = true;
      } else {
        pruneAt = now.plus(PRUNE_INTERVAL);
      }
    }
    needsRefill = true;
    tickedAt = now;
    tickAt = hasMore ? clock.instant() : now.plus(TICK);
    inbox().at(tickAt, new Ticked(tickAt));
  }

  /** Logs an xT that failed when simulated alone, and has the scheduler load more xTs. */
  private void failedSoloSimulation(XtTransition transition) {
    report(transition);
    notice(StoredWork.WAITING);
  }

  private void report(XtTransition transition) {
    meters.recordTransition(transition);
    // Log ordinary xT status changes at DEBUG: a busy queue has thousands per second.
    log.atLevel(XtReasons.of(transition).isPresent() ? Level.INFO : Level.DEBUG)
        .log("{} {} {}", transition.name(), transition.xt().id(), transition.xt().status());
  }
}
