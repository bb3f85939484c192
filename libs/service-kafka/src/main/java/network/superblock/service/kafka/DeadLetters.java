package network.superblock.service.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeHeader;
import network.superblock.messages.envelope.Verification;
import network.superblock.protocol.ByteAllowance;
import network.superblock.service.lifecycle.Failures;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Mono;

/**
 * Copies refused records to their dead-letter topics, with the reason. All readers use the same key
 * for a record, so compaction keeps one copy.
 */
final class DeadLetters implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(DeadLetters.class);
  private static final int LONGEST_DETAIL = 1024;

  private final KafkaTemplate<byte[], byte[]> template;
  private final MeterRegistry meters;
  private final InstantSource clock;

  /**
   * Rate-limits the copying of invalid records to dead-letter topics. Otherwise one rollup's
   * invalid records could use up the Kafka write quota of every service that reads them.
   */
  private final ByteAllowance allowance =
      new ByteAllowance(new ByteAllowance.Rate(1 << 20, 64 << 20, 16 << 10));

  DeadLetters(ClientSettings settings, MeterRegistry meters, InstantSource clock) {
    this.clock = clock;
    var producer = settings.producer("dead-letters", Duration.ofSeconds(30), 5);
    this.template = new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(producer));
    this.meters = meters;
    template.setProducerListener(null);
    // Register the counters at 0, so that Prometheus sees the first dead letter as an increase.
    for (var topic : Topic.values()) {
      for (var reason : Verification.Fault.values()) {
        counter(topic, reason);
      }
    }
  }

  /**
   * Copies a rejected Kafka record to its dead-letter topic, without awaiting the acknowledgement.
   * If the copy is lost, the record's next consumer writes it again.
   */
  void put(Topic topic, ConsumerRecord<byte[], byte[]> record, Verification.Refused why) {
    var origin = record.topic() + "-" + record.partition() + "-" + record.offset();
    counter(topic, why.reason()).increment();
    if (!mayCopy(record)) {
      return;
    }
    log.warn("refused {}: {}, {}", origin, why.reason(), why.detail());
    // Never write a dead letter with a null value: Kafka's compaction treats it as a tombstone.
    var value = Objects.requireNonNullElse(record.value(), new byte[0]);
    var content = Arrays.copyOf(value, Math.min(value.length, topic.maxMessageBytes()));
    var refusal = StringUtils.truncate(why.reason() + ": " + why.detail(), LONGEST_DETAIL);
    var letter = new ProducerRecord<>(topic.deadLetterTopicName(), origin.getBytes(UTF_8), content);
    record.headers().forEach(letter.headers()::add);
    if (record.key() != null) {
      letter.headers().add("sbcp-original-key", record.key());
    }
    letter.headers().add("sbcp-origin", origin.getBytes(UTF_8));
    letter.headers().add(EnvelopeHeader.REFUSAL.key(), refusal.getBytes(UTF_8));
    Mono.fromFuture(() -> template.send(letter))
        .subscribe(
            null,
            e ->
                log.error("cannot write the dead letter for {}: {}", origin, Failures.describe(e)));
  }

  @Override
  public void close() {
    template.getProducerFactory().reset();
  }

  private synchronized boolean mayCopy(ConsumerRecord<byte[], byte[]> record) {
    var now = clock.instant();
    if (allowance.isUsedUp(now)) {
      return false;
    }
    var size = (long) record.serializedKeySize() + record.serializedValueSize();
    for (var header : record.headers()) {
      size += header.key().length() + (header.value() == null ? 0 : header.value().length);
    }
    allowance.charge(size, now);
    return true;
  }

  private Counter counter(Topic topic, Verification.Fault reason) {
    var name = reason.name().toLowerCase(Locale.ROOT);
    return meters.counter("superblock.dead.letters", "topic", topic.topicName(), "reason", name);
  }
}
