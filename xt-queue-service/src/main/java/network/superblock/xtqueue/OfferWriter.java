package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Topic;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtWithdrawal;
import network.superblock.protocol.queue.OfferPlanner;
import network.superblock.protocol.queue.OfferPlanner.MarkedOffer;
import network.superblock.protocol.queue.OfferRules;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;
import network.superblock.protocol.queue.OpenSlot;
import network.superblock.protocol.queue.XtEventApplier;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.xtqueue.postgres.OfferRepository;
import reactor.core.publisher.Flux;

/** Connects one leadership's {@link OfferPlanner} to Postgres and Kafka. */
final class OfferWriter {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final TopicWriter topic;
  private final XtHaltSwitch haltSwitch;
  private final QueueMeters meters;
  private final OfferPlanner planner;
  private final AtomicBoolean hasWriteFailed = new AtomicBoolean();

  OfferWriter(
      OfferRepository rows,
      Lease lease,
      TopicWriter topic,
      OfferRules rules,
      XtHaltSwitch haltSwitch,
      QueueMeters meters) {
    this.topic = topic;
    this.haltSwitch = haltSwitch;
    this.meters = meters;
    this.planner = new OfferPlanner(rules, new PostgresOffers(rows, lease, meters));
  }

  void folded(List<XtEventApplier.XtChange> changes) {
    planner.folded(changes);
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

  private record PostgresOffers(OfferRepository rows, Lease lease, QueueMeters meters)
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
    public List<WaitingXt> candidates(SortedSet<ChainId> chains, Instant now, int perChain) {
      return list(rows.candidates(new JsonRows(chains), now, perChain));
    }

    @Override
    public List<MarkedOffer> mark(List<XtId> xts, Slot slot, Instant now) {
      var marked = list(rows.mark(new JsonRows(xts), slot, now, lease.epoch()));
      Failpoints.reach("xt-queue.offer-marked");
      meters.offered(marked.size());
      return marked;
    }

    private static <T> List<T> list(Flux<T> rows) {
      return requireNonNull(rows.collectList().block(TIMEOUT));
    }
  }
}
