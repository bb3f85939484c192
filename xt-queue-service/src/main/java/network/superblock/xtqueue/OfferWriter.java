package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import network.superblock.api.xt.XtReason;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Topic;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.xtqueue.admission.Overload;
import network.superblock.xtqueue.domain.scheduler.OfferRules;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WaitingXt;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WindowXt;
import network.superblock.xtqueue.domain.scheduler.PlanningTask;
import network.superblock.xtqueue.domain.status.XtEventApplier;
import network.superblock.xtqueue.domain.status.XtTransition;
import network.superblock.xtqueue.postgres.OfferRepository;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.postgres.StoredWork;
import network.superblock.xtqueue.simulation.PlanningTaskRunner;
import network.superblock.xtqueue.simulation.PreparedPlans;
import reactor.core.publisher.Flux;

/** Connects the {@link OfferScheduler} of one leader term to Postgres and Kafka. */
final class OfferWriter {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final TopicWriter topic;
  private final XtHaltSwitch haltSwitch;
  private final QueueMeters meters;
  private final OfferScheduler scheduler;
  private final AtomicBoolean hasWriteFailed = new AtomicBoolean();

  /** The reason for the failed solo simulation that the scheduler is handling, by its xT. */
  private final Map<XtId, XtReason> justFailed = new HashMap<>();

  /**
   * Creates the adapter between the bundle scheduler, Postgres and Kafka.
   *
   * @param work the kinds of work that may be pending in Postgres; the adapter queries only these,
   *     and updates the set
   * @param aborted called for each xT that is aborted because it failed when simulated alone
   */
  OfferWriter(
      OfferRepository rows,
      QueueStore store,
      Set<StoredWork> work,
      PreparedPlans prepared,
      Consumer<XtTransition> aborted,
      Lease lease,
      TopicWriter topic,
      OfferRules rules,
      XtHaltSwitch haltSwitch,
      QueueMeters meters) {
    this.topic = topic;
    this.haltSwitch = haltSwitch;
    this.meters = meters;
    var stored =
        new PostgresOffers(
            rows, store, work, new HashMap<>(), justFailed, prepared, aborted, lease, meters);
    this.scheduler = new OfferScheduler(rules, stored, store.openSlot());
  }

  void applied(List<SlotRecord> records, List<XtEventApplier.XtChange> changes, Instant now) {
    for (var record : records) {
      if (record instanceof SlotRecord.Decided decided) {
        meters.decided(decided.decision());
      }
    }
    scheduler.applied(records, changes, now);
  }

  void ended(PlanningTaskRunner.Result result, Instant now) {
    switch (result) {
      case PlanningTaskRunner.Announced(var task, var block, var respondedAt) ->
          scheduler.announced(task.chain(), block, respondedAt, now);
      case PlanningTaskRunner.Finished(var task, var failure) -> {
        if (task instanceof PlanningTask.SoloSimulation solo) {
          failure.ifPresent(it -> justFailed.put(solo.xt().id(), it));
        }
        scheduler.finished(task, now);
        justFailed.clear();
      }
      case PlanningTaskRunner.Failed(var task, var offender) ->
          scheduler.failed(task, offender, now);
    }
  }

  /** Reads from Postgres which xTs may be planned, and which were cancelled. */
  void refill(Instant now) {
    scheduler.refill(haltSwitch.traffic(), now);
  }

  /**
   * Returns the simulations and sequencer calls that the bundle scheduler wants started. The caller
   * must pass each one's result to {@link #ended}, exactly once.
   */
  List<PlanningTask> takeTasks() {
    return scheduler.takeTasks();
  }

  /** Returns the overloaded sets of rollups, as of the bundle scheduler's last run. */
  Overload overload(Instant now) {
    return new Overload(now, scheduler.chains(), scheduler.backlogs(now));
  }

  /** Returns when the bundle scheduler must next run, even if no event arrives. */
  Optional<Instant> wakeAt() {
    return scheduler.wakeAt();
  }

  /** Publishes due offers and cancellations without waiting for Kafka's acknowledgement. */
  void writeDue(Instant now) {
    if (hasWriteFailed.getAndSet(false)) {
      scheduler.writeFailed();
    }
    var messages = scheduler.advance(now);
    if (messages.isEmpty()) {
      return;
    }
    meters.cancelled(messages.stream().filter(XtCancellation.class::isInstance).count());
    var written =
        topic.append(messages.stream().map(each -> OutgoingMessage.of(Topic.XT, each)).toList());
    var _ =
        written.whenComplete((_, failure) -> {
          if (failure != null) {
            hasWriteFailed.set(true);
          }
        });
  }

  private record PostgresOffers(
      OfferRepository rows,
      QueueStore store,
      Set<StoredWork> work,
      Map<XtId, Hash32> justMarked,
      Map<XtId, XtReason> justFailed,
      PreparedPlans plans,
      Consumer<XtTransition> aborted,
      Lease lease,
      QueueMeters meters)
      implements OfferScheduler.Store {

    @Override
    public List<WindowXt> offered(Slot slot) {
      return list(rows.offered(slot));
    }

    @Override
    public List<XtId> toCancel(Slot slot) {
      return work.contains(StoredWork.CANCELLED)
          ? list(rows.toCancel(slot).map(WaitingXt::id))
          : List.of();
    }

    @Override
    public List<WaitingXt> candidates(List<OfferScheduler.CandidateQuery> queries, Instant now) {
      return work.contains(StoredWork.CANDIDATE)
          ? list(rows.candidates(new JsonRows(queries), now))
          : List.of();
    }

    @Override
    public Optional<List<MailboxMessage>> prepared(XtRequest xt) {
      return Optional.ofNullable(justMarked.get(xt.id())).flatMap(plans::take);
    }

    @Override
    public void abort(XtId xt, Decision.AbortReason reason, Instant now) {
      store.abort(xt, reason, Optional.ofNullable(justFailed.get(xt)), now).forEach(aborted);
    }

    @Override
    public List<WindowXt> mark(List<XtId> xts, Slot slot) {
      var marked = list(rows.mark(new JsonRows(xts), slot, lease.epoch()));
      Failpoints.reach("xt-queue.offer-marked");
      justMarked.clear();
      for (var each : marked) {
        meters.offered(each.xt().covered());
        justMarked.put(each.xt().request().id(), each.binding());
        work.add(StoredWork.WAITING);
        if (!each.hasMore()) {
          work.remove(StoredWork.CANDIDATE);
        }
        // A newly offered xT may have replaced one that was offered earlier. So load the cancelled
        // and replaced xTs without waiting for Postgres's notification.
        if (each.hasCancelled()) {
          work.add(StoredWork.CANCELLED);
        }
      }
      return marked.stream().map(OfferRepository.Marked::xt).toList();
    }

    private static <T> List<T> list(Flux<T> rows) {
      return requireNonNull(rows.collectList().block(TIMEOUT));
    }
  }
}
