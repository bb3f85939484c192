package network.superblock.xtqueue;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.runtime.inbox.Inbox;
import network.superblock.runtime.inbox.InboxOptions;
import network.superblock.runtime.inbox.InboxStoppedException;
import network.superblock.runtime.postgres.Replica;
import network.superblock.xtqueue.fold.LogRecord;
import network.superblock.xtqueue.postgres.FoldStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the driver while this replica leads, until it is closed or fails. */
final class QueueLeader implements Replica.Lead {

  private static final Logger log = LoggerFactory.getLogger(QueueLeader.class);
  private static final InboxOptions INBOX = new InboxOptions("queue", 4096, 512);

  private final QueueDriver driver;
  private final Inbox<QueueInput> inbox;
  private final CompletableFuture<Optional<Throwable>> ended;
  private final NetworkLog.Reading reading;
  // One notice that something changed is enough until it is taken.
  private final AtomicBoolean noticed;

  /**
   * Takes over and begins.
   *
   * @throws network.superblock.runtime.lifecycle.UnavailableException if Kafka does not answer
   */
  QueueLeader(
      FoldStore fold,
      NetworkLog topics,
      OfferWriter offers,
      Housekeeping housekeeping,
      InstantSource clock,
      QueueMeters meters) {
    var takeover = fold.takeOver().blockOptional().orElseThrow();
    log.info("leads in epoch {}, from {}", takeover.epoch().value(), takeover.position());
    var made = new QueueDriver(takeover, fold, offers, housekeeping, clock, meters);
    var notice = new AtomicBoolean();
    var later = new LaterInInbox();
    this.driver = made;
    this.noticed = notice;
    this.inbox =
        Inbox.start(
            INBOX,
            clock,
            batch -> {
              notice.set(false);
              made.accept(batch, later);
            });
    this.ended = inbox.ended().toCompletableFuture();
    later.inbox.complete(inbox);
    try {
      this.reading = topics.read(takeover.position(), sink(inbox));
    } catch (RuntimeException e) {
      inbox.close();
      throw e;
    }
    inbox.offer(new QueueInput.Ticked());
  }

  /** There may be something to offer or to withdraw. */
  @Override
  public void storeChanged() {
    try {
      if (noticed.compareAndSet(false, true)) inbox.offer(new QueueInput.StoreChanged());
    } catch (InboxStoppedException _) {
      // Whoever leads next looks by itself.
    }
  }

  @Override
  public Optional<Throwable> failure() {
    return ended.getNow(Optional.empty());
  }

  @Override
  public void close() {
    driver.stop();
    reading.close();
    inbox.close();
    log.info("leads no more");
  }

  private static NetworkLog.Sink sink(Inbox<QueueInput> inbox) {
    return record -> put(inbox, record);
  }

  private static void put(Inbox<QueueInput> inbox, LogRecord record) throws InterruptedException {
    try {
      inbox.put(new QueueInput.LogRead(record));
    } catch (InboxStoppedException _) {
      // The lead is over; the next one reads it again from its own place.
    }
  }

  /** The inbox for those who must exist before it. */
  private static final class LaterInInbox implements QueueDriver.Later {

    private final CompletableFuture<Inbox<QueueInput>> inbox = new CompletableFuture<>();

    @Override
    public void at(Instant due, QueueInput input) {
      inbox.join().at(due, input);
    }
  }
}
