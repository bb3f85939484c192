package network.superblock.service.kafka;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.SignedRecord;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.tracing.XtTracer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.MicrometerProducerListener;
import org.springframework.kafka.support.ProducerListener;

/**
 * Signs messages and appends them, in order, to their topics. A record is acknowledged when all
 * in-sync replicas have it. Safe for many threads; the records of one call stay together in their
 * order.
 */
public final class TopicWriter implements AutoCloseable {

  private final EnvelopeSigner signer;
  private final InstantSource clock;
  private final XtTracer tracer;
  private final DefaultKafkaProducerFactory<byte[], byte[]> producers;
  private final KafkaTemplate<byte[], byte[]> template;
  private final int partitions;
  private final RefusedWrites refused;
  private final boolean stopsAtFailure;
  private volatile @Nullable Producer<byte[], byte[]> producer;
  private volatile @Nullable Exception failure;
  private volatile boolean closed;

  /**
   * Opens a Kafka writer.
   *
   * @param partitions the network's number of partitions for topics that are keyed by chain
   * @param stopsAtFailure whether nothing is appended any more after a record that was not
   *     acknowledged, so that the topic holds a prefix of what was appended
   */
  TopicWriter(
      EnvelopeSigner signer,
      InstantSource clock,
      XtTracer tracer,
      MeterRegistry meters,
      Map<String, Object> settings,
      int partitions,
      RefusedWrites refused,
      boolean stopsAtFailure) {
    this.signer = signer;
    this.clock = clock;
    this.tracer = tracer;
    this.partitions = partitions;
    this.refused = refused;
    this.stopsAtFailure = stopsAtFailure;
    this.producers = new DefaultKafkaProducerFactory<>(settings);
    producers.addPostProcessor(made -> {
      producer = made;
      return made;
    });
    producers.addListener(new MicrometerProducerListener<>(meters));
    producers.setPhysicalCloseTimeout(stopsAtFailure ? 0 : 5);
    this.template = new KafkaTemplate<>(producers);
    template.setProducerListener(new FailureListener());
  }

  public CompletableFuture<AppendedRecord> append(OutgoingMessage message) {
    return append(List.of(message)).thenApply(List::getFirst);
  }

  public CompletableFuture<List<AppendedRecord>> append(List<OutgoingMessage> messages) {
    return append(messages, clock.instant());
  }

  /**
   * Appends the messages in order, and completes with their positions when Kafka has acknowledged
   * all. After an {@link AppendFailedException} each of them may or may not be in the topic.
   *
   * @param at the records' time, to the millisecond
   * @throws IllegalArgumentException if one of the messages is invalid; nothing is appended
   */
  public CompletableFuture<List<AppendedRecord>> append(
      List<OutgoingMessage> messages, Instant at) {
    var signed = messages.stream().map(this::sign).toList();
    var traced =
        messages.stream()
            .map(message -> tracer.sending(message.topic(), message.message()))
            .toList();
    var sent = new ArrayList<CompletableFuture<AppendedRecord>>(signed.size());
    synchronized (this) {
      for (var i = 0; i < signed.size(); i++) {
        var message = messages.get(i);
        var one =
            send(signed.get(i), traced.get(i), at)
                .whenComplete((_, failed) -> refused.note(message, failed));
        sent.add(one);
        // Stop at the first failed record, so that the topic never holds a record without its
        // predecessors.
        if (stopsAtFailure && one.isCompletedExceptionally()) {
          break;
        }
      }
    }
    return CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new))
        .handle((_, failed) -> {
          if (failed != null) {
            throw failed(failed);
          }
          return sent.stream().map(CompletableFuture::join).toList();
        });
  }

  /**
   * Closes the Kafka writer, so later appends fail. Waits a few seconds for unsent records, except
   * that a writer configured to stop at its first failure discards them.
   */
  @Override
  public void close() {
    closed = true;
    producers.destroy();
  }

  private SignedRecord sign(OutgoingMessage message) {
    try {
      return signer.sign(message.topic(), message.term(), message.message());
    } catch (IllegalArgumentException e) {
      refused.note(message, e);
      throw e;
    }
  }

  private CompletableFuture<AppendedRecord> send(
      SignedRecord signed, XtTracer.SendSpans traced, Instant at) {
    // Refuse to send after close(), or Spring would open a new Kafka producer and leak it.
    if (closed) {
      return CompletableFuture.failedFuture(new IllegalStateException("the writer is closed"));
    }
    var earlier = failure;
    if (stopsAtFailure && earlier != null) {
      return CompletableFuture.failedFuture(earlier);
    }
    try {
      return template
          .send(toKafka(traced.traceParent().map(signed::tracedBy).orElse(signed), partitions, at))
          .thenApply(result -> appended(signed, result.getRecordMetadata()))
          .whenComplete((_, failed) -> traced.ended(failed));
    } catch (RuntimeException e) {
      stop(e);
      return CompletableFuture.failedFuture(e);
    }
  }

  private void stop(Exception cause) {
    if (!stopsAtFailure) {
      return;
    }
    if (failure == null) {
      failure = cause;
    }
    var open = producer;
    // Close the Kafka producer with a zero timeout, so that it discards the records queued after
    // the failed one instead of sending them.
    if (open != null) {
      open.close(Duration.ZERO);
    }
  }

  private static AppendFailedException failed(Throwable failure) {
    var cause = Failures.unwrapped(failure);
    return new AppendFailedException(
        "Kafka did not acknowledge: " + Failures.describe(cause), cause);
  }

  /**
   * Converts a signed record for Kafka's producer. Names the partition, because Kafka's partitioner
   * would move a chain's records as soon as somebody adds partitions to the topic.
   *
   * @param partitions the network's number of partitions for topics that are keyed by chain
   */
  public static ProducerRecord<byte[], byte[]> toKafka(
      SignedRecord signed, int partitions, Instant at) {
    var record =
        new ProducerRecord<byte[], byte[]>(
            signed.topic().topicName(),
            partitionOf(signed.key(), signed.topic().partitions(partitions)),
            at.toEpochMilli(),
            signed.key().isEmpty() ? null : signed.key().toArray(),
            signed.value().toArray());
    for (var header : signed.headers()) {
      record.headers().add(header.key(), header.value().toArray());
    }
    return record;
  }

  /** Returns a key's partition, by the same hash as Kafka's default partitioner. */
  static int partitionOf(Bytes key, int count) {
    return Utils.toPositive(Utils.murmur2(key.toArray())) % count;
  }

  private static AppendedRecord appended(SignedRecord signed, RecordMetadata where) {
    return new AppendedRecord(
        signed.topic(), where.partition(), where.offset(), Instant.ofEpochMilli(where.timestamp()));
  }

  private final class FailureListener implements ProducerListener<byte[], byte[]> {

    @Override
    public void onError(
        ProducerRecord<byte[], byte[]> sent, @Nullable RecordMetadata where, Exception cause) {
      stop(cause);
    }
  }
}
