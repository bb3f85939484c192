package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.messages.Topic;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.XtWithdrawal;
import network.superblock.protocol.queue.OfferWindow;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.xtqueue.fold.OpenSlot;
import network.superblock.xtqueue.postgres.OfferRepository;
import network.superblock.xtqueue.postgres.OfferRepository.OfferRow;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;

/**
 * Keeps the window of offers full. It marks an offer in Postgres before it writes it to Kafka.
 * After a takeover or a failed write it sends the marked offers again, which does the publisher no
 * harm.
 */
@Component
@Scope("prototype")
final class OfferWriter {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final OfferRepository store;
  private final TopicWriter topic;
  private final RollupStatusAndHaltSwitch rollups;
  private final QueueMeters meters;
  private final int maxPerChain;
  private final OfferWindow window;
  private final Set<XtId> withdrawn = new HashSet<>();
  private final AtomicBoolean mustResend = new AtomicBoolean(true);

  OfferWriter(
      OfferRepository store,
      TopicWriter topic,
      XtQueueProperties queue,
      RollupStatusAndHaltSwitch rollups,
      QueueMeters meters) {
    this.store = store;
    this.topic = topic;
    this.rollups = rollups;
    this.meters = meters;
    this.maxPerChain = queue.maxOffersPerChain();
    this.window = new OfferWindow(queue.offerRules());
  }

  /** Frees the place of an offer, because its xT is decided or its slot is over. */
  void ended(XtId xt) {
    window.remove(xt);
    withdrawn.remove(xt);
  }

  /** Writes the offers and withdrawals that are due. */
  void offer(Lease lease, OpenSlot open, Instant now) {
    var traffic = rollups.traffic();
    if (open.chains().isEmpty() || traffic == RollupStatusAndHaltSwitch.Traffic.NOT_READ_YET) {
      return;
    }
    var halted = traffic == RollupStatusAndHaltSwitch.Traffic.HALTED;
    if (mustResend.getAndSet(false)) {
      resend(open.slot(), halted);
    }
    if (window.size() > 0) {
      withdraw(open.slot(), halted);
    }
    if (!halted) {
      fill(lease, open, now);
    }
  }

  private void resend(Slot slot, boolean halted) {
    withdrawn.clear();
    var marked = list(store.offered(slot));
    marked.forEach(row -> window.add(row.offer().id(), row.offer().xt().chains()));
    if (!halted) {
      write(marked.stream().filter(OfferRow::queued).map(OfferRow::offer).toList());
    }
  }

  private void withdraw(Slot slot, boolean all) {
    var wanted = list(store.toWithdraw(slot, all).map(WaitingXt::id));
    var fresh =
        wanted.stream().filter(withdrawn::add).map(xt -> new XtWithdrawal(slot, xt)).toList();
    write(fresh);
    meters.withdrawn(fresh.size());
  }

  private void fill(Lease lease, OpenSlot open, Instant now) {
    var room = new JsonRows(window.withRoom(open.chains()));
    // An xT needs two chains.
    if (room.rows().size() < 2) {
      return;
    }
    var chosen = window.fill(list(store.candidates(room, now, maxPerChain)), now);
    if (chosen.isEmpty()) {
      return;
    }
    var marked =
        list(store.mark(JsonRows.of(chosen, WaitingXt::id), open.slot(), now, lease.epoch()));
    // A user may have withdrawn a chosen xT in the meantime.
    chosen.forEach(candidate -> window.remove(candidate.id()));
    marked.forEach(row -> window.add(row.offer().id(), row.offer().xt().chains()));
    Failpoints.reach("xt-queue.offer-marked");
    write(marked.stream().map(OfferRow::offer).toList());
    meters.offered(marked.size());
  }

  private void write(List<? extends ProtocolMessage> messages) {
    if (messages.isEmpty()) {
      return;
    }
    var written =
        topic.append(messages.stream().map(each -> OutgoingMessage.of(Topic.XT, each)).toList());
    var _ =
        written.whenComplete((_, failure) -> {
          if (failure != null) {
            mustResend.set(true);
          }
        });
  }

  private static <T> List<T> list(Flux<T> rows) {
    return requireNonNull(rows.collectList().block(TIMEOUT));
  }
}
