package network.superblock.service.kafka;

import static java.util.function.Predicate.not;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.service.inbox.InboxStoppedException;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.ServiceStop;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.support.TopicPartitionOffset;

/**
 * Reads partitions from given offsets until it is closed. It joins no consumer group, so a slow
 * receiver never loses its partitions.
 */
public final class TopicReader implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(TopicReader.class);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final int GRACE_SECONDS = 2;

  /** A Kafka reader's start offsets, and the partitions' end offsets when it was opened. */
  record OffsetRange(SortedMap<String, Long> from, SortedMap<String, Long> to) {}

  private final String name;
  private final Map<String, Long> ends;
  private final SortedMap<String, Long> next;
  private final Function<ConsumerRecord<byte[], byte[]>, Optional<ReceivedRecord>> decoder;
  private final Receiver receiver;
  private final ServiceStop serviceStop;
  private final OutageLog outage;
  private final KafkaMessageListenerContainer<byte[], byte[]> container;
  private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
  private volatile boolean closed;
  private boolean hasInterrupted;
  private @Nullable Thread receiving;

  TopicReader(
      String name,
      OffsetRange range,
      ConsumerFactory<byte[], byte[]> consumers,
      Function<ConsumerRecord<byte[], byte[]>, Optional<ReceivedRecord>> decoder,
      Receiver receiver,
      ServiceStop serviceStop) {
    this.name = name;
    this.ends = range.to();
    this.next = new TreeMap<>(range.from());
    this.decoder = decoder;
    this.receiver = receiver;
    this.serviceStop = serviceStop;
    this.outage = new OutageLog(log, name + " goes on");
    var properties = containerProperties(next);
    properties.setMessageListener((BatchMessageListener<byte[], byte[]>) this::read);
    this.container = new KafkaMessageListenerContainer<>(consumers, properties);
    container.setBeanName(name);
    container.setCommonErrorHandler(new ConsumerErrors());
  }

  static ContainerProperties containerProperties(Map<String, Long> from) {
    var starts = new ArrayList<TopicPartitionOffset>();
    from.forEach((name, offset) -> {
      var dash = name.lastIndexOf('-');
      var partition = Integer.parseInt(name.substring(dash + 1));
      starts.add(new TopicPartitionOffset(name.substring(0, dash), partition, offset));
    });
    var properties = new ContainerProperties(starts.toArray(TopicPartitionOffset[]::new));
    properties.setAckMode(AckMode.MANUAL);
    // Use a short poll timeout, as Kafka's client detects dead connections only when it wakes up.
    properties.setPollTimeout(ClientSettings.FETCH_WAIT_MILLIS);
    properties.setAuthExceptionRetryInterval(Duration.ofSeconds(10));
    return properties;
  }

  TopicReader start() {
    // Process an empty batch, so that a reader with no backlog reports at once that it caught up.
    read(List.of());
    container.start();
    return this;
  }

  /** Returns each partition's next offset to read. Invalid records count as read. */
  public synchronized InputOffsets next() {
    return new InputOffsets(next);
  }

  /** Blocks until all Kafka records before these offsets have been processed. */
  public synchronized void awaitRead(InputOffsets offsets) throws InterruptedException {
    while (!hasReached(offsets.next())) {
      wait();
    }
  }

  /** Completes when all records that the topics held when reading began have been processed. */
  public CompletionStage<Void> caughtUp() {
    return caughtUp.minimalCompletionStage();
  }

  /** Stops reading from Kafka, waits for the record handler, and interrupts it after a timeout. */
  @Override
  public void close() {
    closed = true;
    var stopped = new CountDownLatch(1);
    container.stop(stopped::countDown);
    try {
      if (stopped.await(GRACE_SECONDS, TimeUnit.SECONDS)) {
        return;
      }
      synchronized (this) {
        hasInterrupted = true;
        if (receiving != null) {
          receiving.interrupt();
        }
      }
      var _ = stopped.await(GRACE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void read(List<ConsumerRecord<byte[], byte[]>> records) {
    setReceiving(Thread.currentThread());
    try {
      outage.worked();
      // Deliver the startup backlog, then call caughtUp(), and only then deliver newer records. A
      // handler may treat everything before that call as a replay, and not act on it.
      deliver(records.stream().filter(this::existedAtOpening).toList());
      if (!closed && !caughtUp.isDone() && hasReached(ends)) {
        retry(() -> {
          receiver.caughtUp();
          return caughtUp.complete(null);
        });
      }
      deliver(records.stream().filter(not(this::existedAtOpening)).toList());
    } catch (InboxStoppedException _) {
      closed = true;
    } catch (InterruptedException _) {
      closed = true;
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      fail(e);
    } finally {
      setReceiving(null);
    }
  }

  private void deliver(List<ConsumerRecord<byte[], byte[]>> records) throws InterruptedException {
    if (closed || records.isEmpty()) {
      return;
    }
    var received = retry(() -> records.stream().map(decoder).flatMap(Optional::stream).toList());
    if (closed) {
      return;
    }
    if (!received.isEmpty()) {
      retry(() -> {
        receiver.receive(received);
        return true;
      });
    }
    synchronized (this) {
      for (var record : records) {
        next.put(partitionOf(record), record.offset() + 1);
      }
      notifyAll();
    }
  }

  /**
   * Retries a call until a dependency's outage ends or this reader closes. Spring Kafka's own retry
   * would process the whole batch again, and copy its invalid records to the dead-letter topic each
   * time.
   */
  private <T> T retry(Callable<T> call) throws InterruptedException {
    return BackOff.DEFAULT.retry(name, failure -> Outage.is(failure) && !closed, call);
  }

  private synchronized void setReceiving(@Nullable Thread thread) {
    receiving = thread;
    // close() may have interrupted this thread to stop the record handler. Clear the flag, or the
    // Kafka consumer's next call would fail too.
    if (hasInterrupted) {
      var _ = Thread.interrupted();
    }
  }

  private synchronized boolean hasReached(Map<String, Long> offsets) {
    return offsets.entrySet().stream()
        .allMatch(end -> next.getOrDefault(end.getKey(), 0L) >= end.getValue());
  }

  private boolean existedAtOpening(ConsumerRecord<?, ?> record) {
    return record.offset() < ends.getOrDefault(partitionOf(record), 0L);
  }

  private static String partitionOf(ConsumerRecord<?, ?> record) {
    return record.topic() + "-" + record.partition();
  }

  private void fail(Throwable failure) {
    if (!closed) {
      serviceStop.because("The reader " + name + " failed", failure);
    }
    closed = true;
  }

  private final class ConsumerErrors implements CommonErrorHandler {

    @Override
    public void handleOtherException(
        Exception thrown, Consumer<?, ?> consumer, MessageListenerContainer source, boolean batch) {
      switch (thrown) {
        case OffsetOutOfRangeException e when isBeyondEnd(e, consumer) -> {
          outage.failed(
              name + " waits, because a topic has lost its last records: " + e.getMessage());
          // Seek to the current offset, which makes the Kafka consumer forget the partition's
          // leader epoch. Otherwise it would keep rejecting the offset even after the records are
          // restored.
          e.offsetOutOfRangePartitions().forEach(consumer::seek);
          LockSupport.parkNanos(PAUSE.toNanos());
        }
        // Fail, because Kafka's retention has deleted records that this service has not read yet.
        case InvalidOffsetException _ -> fail(thrown);
        default -> outage.failed(name + " will try again: " + Failures.describe(thrown));
      }
    }

    private static boolean isBeyondEnd(OffsetOutOfRangeException thrown, Consumer<?, ?> consumer) {
      var wanted = thrown.offsetOutOfRangePartitions();
      var oldest = consumer.beginningOffsets(wanted.keySet());
      return wanted.entrySet().stream()
          .allMatch(offset -> offset.getValue() >= oldest.getOrDefault(offset.getKey(), 0L));
    }
  }
}
