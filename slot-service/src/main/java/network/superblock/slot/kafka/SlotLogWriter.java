package network.superblock.slot.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import network.superblock.messages.Topic;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicWriter;

/**
 * Appends to {@code sbcp.slot}. After a failure it closes the Kafka producer, so that no pending
 * record reaches the topic. The next leader term uses a new producer.
 */
public final class SlotLogWriter implements AutoCloseable {

  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofMillis(300);

  private final TopicClients clients;
  private final TopicWriter heartbeats;
  private final Duration deliveryTimeout;
  private final LongSupplier read;
  private Optional<TopicWriter> open = Optional.empty();
  private Optional<Term> writing = Optional.empty();
  private boolean closed;

  /**
   * Creates a writer without connecting yet.
   *
   * @param deliveryTimeout how long the leader waits for an acknowledgement before it steps down
   * @param read the offset after the last record that this replica has read
   */
  public SlotLogWriter(TopicClients clients, Duration deliveryTimeout, LongSupplier read) {
    this.clients = clients;
    this.heartbeats = clients.writer("heartbeats", deliveryTimeout);
    this.deliveryTimeout = deliveryTimeout;
    this.read = read;
  }

  /**
   * Appends the records in order, as one batch. Completes once Kafka has acknowledged all of them;
   * after a failure, any number of them may be in the log. Also fails if the log has lost records
   * that this replica has read, which must be restored before further writes.
   */
  public CompletableFuture<?> append(Term term, List<SlotRecord> records) {
    var batch =
        records.stream().map(record -> new OutgoingMessage(Topic.SLOT, term, record)).toList();
    var known = read.getAsLong();
    // Before a leader's first write, query the topic's end offset to detect whether Kafka has lost
    // records. For later writes, the offset that Kafka returns reveals a loss.
    var appended =
        begins(term)
            ? CompletableFuture.runAsync(
                    () -> clients.requireSlotsUpTo(known), Thread::startVirtualThread)
                .thenCompose(_ -> writer().append(batch))
            : writer().append(batch);
    return appended
        .thenAccept(positions -> requireAfter(known, positions.getFirst().offset()))
        .whenComplete((_, failure) -> {
          if (failure != null) {
            closeLog();
          }
        });
  }

  /**
   * Writes the leader's heartbeat to the heartbeat topic, or to the slot topic if that write fails
   * or is slow. This way, an outage of the heartbeat topic alone does not make the leader step
   * down.
   */
  public CompletableFuture<?> sendHeartbeat(SlotRecord.LeaderClaim claim) {
    var heartbeat = new OutgoingMessage(Topic.HEARTBEAT, claim.term(), claim);
    // Append on another thread: the producer blocks while it lacks the topic's metadata.
    return CompletableFuture.completedFuture(heartbeat)
        .thenComposeAsync(heartbeats::append, Thread::startVirtualThread)
        .orTimeout(HEARTBEAT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .<Object>thenApply(position -> position)
        .exceptionallyCompose(_ -> appendAfterCheck(claim).thenApply(_ -> claim));
  }

  /**
   * Writes a leadership claim to the slot topic, after checking that Kafka has not lost any of the
   * topic's records in a restart.
   */
  private CompletableFuture<?> appendAfterCheck(SlotRecord.LeaderClaim claim) {
    synchronized (this) {
      writing = Optional.empty();
    }
    return append(claim.term(), List.of(claim));
  }

  private synchronized boolean begins(Term term) {
    var begins = !writing.equals(Optional.of(term));
    writing = Optional.of(term);
    return begins;
  }

  private static void requireAfter(long known, long offset) {
    if (offset < known) {
      throw new IllegalStateException(
          "sbcp.slot has lost records: it was read up to %d, and a new record has offset %d"
              .formatted(known, offset));
    }
  }

  private synchronized TopicWriter writer() {
    // Never reopen the Kafka producer after close(), even though a failed heartbeat may still try
    // to write to the slot topic.
    if (closed) {
      throw new IllegalStateException("the writer is closed");
    }
    if (open.isEmpty()) {
      open = Optional.of(clients.logWriter("slot-log", deliveryTimeout));
    }
    return open.orElseThrow();
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    closeLog();
    heartbeats.close();
  }

  private void closeLog() {
    Optional<TopicWriter> failed;
    synchronized (this) {
      failed = open;
      open = Optional.empty();
      writing = Optional.empty();
    }
    failed.ifPresent(TopicWriter::close);
  }
}
