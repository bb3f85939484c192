package network.superblock.blockstore;

import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.superblock.blockstore.ChainArchive.Checkpoint;
import network.superblock.runtime.inbox.Inbox;
import network.superblock.runtime.inbox.InboxOptions;
import network.superblock.runtime.inbox.InboxStoppedException;
import network.superblock.runtime.postgres.Replica;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One time of leading: from the takeover until it is closed or cannot go on. */
final class BlockLead implements Replica.Lead {

  private static final Logger log = LoggerFactory.getLogger(BlockLead.class);
  // Blocks may be large.
  private static final InboxOptions INBOX = new InboxOptions("blocks", 64, 64);

  private final BlockDriver driver;
  private final Inbox<StoreInput> inbox;
  private final CompletableFuture<Optional<Throwable>> ended;
  private final BlockTopics.Reading reading;

  /**
   * Begins to work.
   *
   * @throws network.superblock.runtime.lifecycle.UnavailableException if Kafka does not answer
   */
  BlockLead(Checkpoint takeover, BlockDriver driver, BlockTopics topics, InstantSource clock) {
    log.info("leads in epoch {}, from {}", takeover.epoch(), takeover.position());
    var inboxLater = new CompletableFuture<Inbox<StoreInput>>();
    var readingLater = new CompletableFuture<BlockTopics.Reading>();
    this.driver = driver;
    this.inbox =
        Inbox.start(
            INBOX,
            clock,
            batch ->
                driver.accept(
                    batch, readingLater.join(), (due, input) -> inboxLater.join().at(due, input)));
    this.ended = inbox.ended().toCompletableFuture();
    inboxLater.complete(inbox);
    try {
      this.reading = topics.read(takeover.position(), sink(inbox));
    } catch (RuntimeException e) {
      // A step may be waiting for the reader, and closing the inbox waits for that step.
      readingLater.completeExceptionally(e);
      driver.stop();
      inbox.close();
      throw e;
    }
    readingLater.complete(reading);
    inbox.at(clock.instant(), new StoreInput.Ticked());
  }

  @Override
  public Optional<Throwable> failure() {
    return ended.getNow(Optional.empty());
  }

  /** Nobody else writes what it judges by. */
  @Override
  public void storeChanged() {}

  @Override
  public void close() {
    driver.stop();
    reading.close();
    inbox.close();
    log.info("leads no more");
  }

  private static BlockTopics.Sink sink(Inbox<StoreInput> inbox) {
    return input -> {
      try {
        inbox.put(input);
      } catch (InboxStoppedException _) {
        // The lead is over; the next one reads it again from its own place.
      }
    };
  }
}
