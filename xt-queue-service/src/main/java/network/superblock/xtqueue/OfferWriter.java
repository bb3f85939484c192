package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import network.superblock.api.xt.SimulationReport;
import network.superblock.messages.Topic;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtWithdrawal;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.OfferPlanner;
import network.superblock.protocol.queue.OfferPlanner.MarkedOffer;
import network.superblock.protocol.queue.OfferRules;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;
import network.superblock.protocol.queue.OpenSlot;
import network.superblock.protocol.queue.XtEventApplier;
import network.superblock.protocol.queue.XtTransition;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.xtqueue.postgres.OfferRepository;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.simulation.XtSimulator;
import network.superblock.xtqueue.xt.XtReasons;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Connects one leadership's {@link OfferPlanner} to Postgres and Kafka. */
final class OfferWriter {

  private static final Logger log = LoggerFactory.getLogger(OfferWriter.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final TopicWriter topic;
  private final XtHaltSwitch haltSwitch;
  private final QueueMeters meters;
  private final OfferRepository rows;
  private final XtSimulator simulator;
  private final OfferPlanner planner;
  private final AtomicBoolean hasWriteFailed = new AtomicBoolean();

  /** Makes a writer. It tells {@code aborted} about each xT that fails its simulation. */
  OfferWriter(
      OfferRepository rows,
      QueueStore store,
      Consumer<XtTransition> aborted,
      XtSimulator simulator,
      Lease lease,
      TopicWriter topic,
      OfferRules rules,
      XtHaltSwitch haltSwitch,
      QueueMeters meters) {
    this.rows = rows;
    this.simulator = simulator;
    this.topic = topic;
    this.haltSwitch = haltSwitch;
    this.meters = meters;
    this.planner = new OfferPlanner(rules, new PostgresOffers(rows, store, aborted, lease, meters));
  }

  void folded(List<XtEventApplier.XtChange> changes) {
    planner.folded(changes);
  }

  /** The end of a simulation; see {@link OfferPlanner#simulated}. */
  record Simulated(XtId xt, Optional<Decision.AbortReason> failure) {}

  /** Returns the simulations that are due. None of them fails, and each gives one result. */
  List<Mono<Simulated>> takeSimulations() {
    return planner.takeSimulations().stream().map(this::simulate).toList();
  }

  private Mono<Simulated> simulate(XtId xt) {
    return rows.request(xt)
        .timeout(TIMEOUT)
        .flatMap(simulator::beforeOffer)
        .map(OfferWriter::finalFailure)
        .doOnNext(failure -> meters.simulatedBeforeOffer(failure.isEmpty() ? "passed" : "failed"))
        .doOnError(failure -> {
          meters.simulatedBeforeOffer("unanswered");
          log.debug("{} is offered without a simulation: {}", xt, Failures.describe(failure));
        })
        .onErrorComplete()
        .defaultIfEmpty(Optional.empty())
        .map(failure -> new Simulated(xt, failure));
  }

  void simulated(Simulated result, Instant now) {
    planner.simulated(result.xt(), result.failure(), now);
  }

  /** Writes the offers and withdrawals that are due, and does not wait for Kafka's answer. */
  void writeDue(OpenSlot open, Instant now) {
    if (hasWriteFailed.getAndSet(false)) {
      planner.writeFailed();
    }
    var messages = planner.due(open, haltSwitch.traffic(), now);
    if (messages.isEmpty()) {
      return;
    }
    meters.withdrawn(messages.stream().filter(XtWithdrawal.class::isInstance).count());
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
      Consumer<XtTransition> aborted,
      Lease lease,
      QueueMeters meters)
      implements OfferPlanner.Store {

    @Override
    public List<MarkedOffer> offered(Slot slot) {
      return list(rows.offered(slot));
    }

    @Override
    public List<XtId> toWithdraw(Slot slot, boolean all) {
      return list(rows.toWithdraw(slot, all).map(WaitingXt::id));
    }

    @Override
    public List<WaitingXt> candidates(List<OfferPlanner.Room> rooms, Instant now) {
      return list(rows.candidates(new JsonRows(rooms), now));
    }

    @Override
    public void abort(XtId xt, Decision.AbortReason reason, Instant now) {
      store.abort(xt, reason, now).forEach(aborted);
    }

    @Override
    public List<MarkedOffer> mark(List<XtId> xts, Slot slot) {
      var marked = list(rows.mark(new JsonRows(xts), slot, lease.epoch()));
      Failpoints.reach("xt-queue.offer-marked");
      marked.forEach(each -> meters.offered(each.offer().lane()));
      return marked;
    }

    private static <T> List<T> list(Flux<T> rows) {
      return requireNonNull(rows.collectList().block(TIMEOUT));
    }
  }

  /** Returns why the xT would be aborted for good. A missing earlier nonce may still come. */
  private static Optional<Decision.AbortReason> finalFailure(SimulationReport report) {
    return Optional.ofNullable(report.reason())
        .map(XtReasons::toAbortReason)
        .filter(why -> !why.mayRunAgain());
  }
}
