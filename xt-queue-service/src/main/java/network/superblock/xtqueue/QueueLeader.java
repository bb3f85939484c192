package network.superblock.xtqueue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.messages.Topic;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.queue.OpenSlot;
import network.superblock.protocol.queue.RecordBatch;
import network.superblock.protocol.queue.XtTransition;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.kafka.ReadFrom;
import network.superblock.service.kafka.Receiver;
import network.superblock.service.kafka.SlotReceiver;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.postgres.LeaderLoop;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.xtqueue.postgres.OfferRepository;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.simulation.XtSimulator;
import network.superblock.xtqueue.xt.XtReasons;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;

/** Folds the topics into the store, keeps the publisher supplied with offers, and expires xTs. */
@Component
@Scope("prototype")
final class QueueLeader extends LeaderLoop<QueueLeader.Input> {

  private static final Logger log = LoggerFactory.getLogger(QueueLeader.class);
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration BETWEEN_PRUNINGS = Duration.ofMinutes(1);
  private static final int MAX_UNSTORED_VERDICTS = 32;

  sealed interface Input {}

  private record SlotRead(SlotEntry entry) implements Input {}

  private record TopicRead(ReceivedRecord record) implements Input {}

  private record StoreChanged() implements Input {}

  private record Simulated(OfferWriter.Simulated result) implements Input {}

  private record HeldBackChecked() implements Input {}

  /** A timer cannot be cancelled, so it says for when it was set. */
  private record Ticked(Instant due) implements Input {}

  private final QueueStore store;
  private final TopicClients topics;
  private final OfferWriter offers;
  private final HeldBackChecks heldBack;
  private final InstantSource clock;
  private final QueueMeters meters;
  private final Lease lease;
  private final AtomicBoolean isNoticePending = new AtomicBoolean();
  private final Disposable.Swap checking = Disposables.swap();

  private boolean isChecking;
  private LogPosition position;
  private OpenSlot slot;
  // Results wait here for their decision, so that one transaction stores both.
  private RecordBatch batch = new RecordBatch();
  private Instant tickedAt = Instant.MIN;
  private Instant tickAt = Instant.EPOCH;
  private Instant pruneAt = Instant.MIN;
  // While this is false the leader leaves Postgres alone.
  private boolean mayHaveWaiting = true;

  QueueLeader(
      QueueStore store,
      TopicClients topics,
      OfferRepository offerRows,
      TopicWriter offerTopic,
      XtSimulator simulator,
      HeldBackChecks heldBack,
      XtQueueProperties queue,
      XtHaltSwitch haltSwitch,
      InstantSource clock,
      QueueMeters meters) {
    super(new InboxOptions("queue", /* capacity= */ 4096, /* maxBatch= */ 512));
    this.store = store;
    this.topics = topics;
    this.heldBack = heldBack;
    this.clock = clock;
    this.meters = meters;
    this.lease = store.takeOver();
    this.offers =
        new OfferWriter(
            offerRows,
            store,
            this::report,
            simulator,
            lease,
            offerTopic,
            queue.offerRules(),
            haltSwitch,
            meters);
    this.position = lease.position();
    this.slot = store.openSlot();
  }

  @Override
  protected void open() {
    var candidates = new CandidateWait(() -> topics.ends(Set.of(Topic.BLOCK_VERDICT)));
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
    onClose(topics.readSlots("slots", lease.position().slot(), slots)::close);
    onClose(checking::dispose);
    inbox().at(Instant.EPOCH, new Ticked(Instant.EPOCH));
  }

  @Override
  protected void storeChanged() {
    if (!isNoticePending.getAndSet(true)) {
      inbox().at(Instant.EPOCH, new StoreChanged());
    }
  }

  @Override
  protected void step(List<Input> inputs) {
    for (var input : inputs) {
      switch (input) {
        case SlotRead(var entry) when !position.isPast(entry) -> {
          position = position.after(entry);
          batch.add(entry.record(), entry.timestamp());
        }
        case TopicRead(var record) when !position.isPast(record) -> {
          // A fold writes its corrections first, but they must follow the events of earlier
          // records.
          if (record.message() instanceof BlockVerdict.Accepted block
              && !block.results().isEmpty()
              && !batch.isEmpty()) {
            fold();
          }
          position = position.after(record);
          batch.add(record.message(), record.timestamp());
        }
        case StoreChanged _ -> {
          isNoticePending.set(false);
          mayHaveWaiting = true;
        }
        case Simulated(var result) -> offers.simulated(result, clock.instant());
        case HeldBackChecked _ -> isChecking = false;
        case SlotRead _, TopicRead _, Ticked _ -> {}
      }
    }
    if (!batch.isEmpty() || batch.withResults.size() >= MAX_UNSTORED_VERDICTS) {
      fold();
    }
    var now = clock.instant();
    // After the clock was set back, the next tick and the next pruning may lie far ahead.
    var wasSetBack = now.isBefore(tickedAt);
    if (wasSetBack) {
      pruneAt = now;
    }
    if (wasSetBack || inputs.contains(new Ticked(tickAt))) {
      tick(now);
    }
    if (mayHaveWaiting) {
      offers.writeDue(slot, clock.instant());
      startChecks();
    }
  }

  /** Starts the work that waits for sequencers. Its results come back as inputs. */
  private void startChecks() {
    for (var simulation : offers.takeSimulations()) {
      simulation.subscribe(result -> inbox().at(Instant.EPOCH, new Simulated(result)));
    }
    if (!isChecking) {
      isChecking = true;
      var round = heldBack.round().thenReturn(new HeldBackChecked());
      checking.replace(round.subscribe(checked -> inbox().at(Instant.EPOCH, checked)));
    }
  }

  private void fold() {
    var fold = store.fold(lease, batch, position, clock.instant());
    slot = batch.openedSlot().orElse(slot);
    batch = new RecordBatch();
    offers.folded(fold.changes());
    fold.transitions().forEach(this::report);
  }

  private void tick(Instant now) {
    // Pruning stores the position, which must not pass any unstored results.
    if (!batch.withResults.isEmpty()) {
      fold();
    }
    var hasMore = false;
    if (mayHaveWaiting) {
      mayHaveWaiting = store.hasWaiting();
    }
    if (mayHaveWaiting) {
      var expired = store.expire(now);
      expired.forEach(this::report);
      hasMore = expired.size() == QueueStore.PORTION;
    }
    if (!now.isBefore(pruneAt)) {
      if (store.prune(lease, position, now) == QueueStore.PORTION) {
        hasMore = true;
      } else {
        pruneAt = now.plus(BETWEEN_PRUNINGS);
      }
    }
    tickedAt = now;
    tickAt = hasMore ? clock.instant() : now.plus(TICK);
    inbox().at(tickAt, new Ticked(tickAt));
  }

  private void report(XtTransition transition) {
    meters.happened(transition);
    // A busy queue has thousands of ordinary transitions a second.
    log.atLevel(XtReasons.of(transition).isPresent() ? Level.INFO : Level.DEBUG)
        .log("{} {} {}", transition.name(), transition.xt().id(), transition.xt().status());
  }
}
