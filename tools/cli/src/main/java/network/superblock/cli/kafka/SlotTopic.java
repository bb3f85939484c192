package network.superblock.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeHeader;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads the slot topic from Kafka without verifying signatures. */
public final class SlotTopic {

  static final TopicPartition PARTITION = new TopicPartition(Topic.SLOT.topicName(), 0);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private SlotTopic() {}

  /**
   * Reads the topic's current records in order.
   *
   * @throws UnreachableException if no broker responds
   * @throws RefusedException if the broker has no such topic
   */
  public static void read(Broker broker, LogFile.Reader reader) throws IOException {
    try (var consumer = open(broker)) {
      consumer.seekToEnd(List.of(PARTITION));
      var end = consumer.position(PARTITION);
      consumer.seekToBeginning(List.of(PARTITION));
      while (consumer.position(PARTITION) < end) {
        var before = consumer.position(PARTITION);
        for (var record : consumer.poll(TIMEOUT)) {
          reader.take(lineOf(record));
        }
        if (consumer.position(PARTITION) == before) {
          throw new UnreachableException(
              "%s stopped sending after offset %d".formatted(broker.bootstrapServers(), before));
        }
      }
    }
  }

  static long end(Broker broker) {
    try (var consumer = open(broker)) {
      return consumer.endOffsets(List.of(PARTITION), TIMEOUT).getOrDefault(PARTITION, 0L);
    }
  }

  /** Returns the value of the record at an offset, which must exist. */
  static byte @Nullable [] valueAt(Broker broker, long offset) {
    try (var consumer = open(broker)) {
      consumer.seek(PARTITION, offset);
      for (var record : consumer.poll(TIMEOUT)) {
        return record.value();
      }
    }
    throw new UnreachableException(
        "%s does not send the record at offset %d".formatted(broker.bootstrapServers(), offset));
  }

  private static KafkaConsumer<byte[], byte[]> open(Broker broker) {
    if (!broker.topics().containsKey(PARTITION.topic())) {
      throw new RefusedException(
          "there is no topic %s at %s".formatted(PARTITION.topic(), broker.bootstrapServers()));
    }
    // Disable auto.offset.reset, so the consumer fails if retention deletes unread records.
    return broker.consumer(List.of(PARTITION), "none");
  }

  private static LogLine lineOf(ConsumerRecord<byte[], byte[]> record) {
    return new LogLine(
        record.offset(),
        Instant.ofEpochMilli(record.timestamp()),
        header(record, EnvelopeHeader.SENDER, "\\S{1,128}", "nobody"),
        Long.parseLong(header(record, EnvelopeHeader.TERM, "\\d{1,18}", "0")),
        record.value() == null ? Bytes.EMPTY : Bytes.of(record.value()));
  }

  private static String header(
      ConsumerRecord<byte[], byte[]> record, EnvelopeHeader name, String form, String otherwise) {
    var header = record.headers().lastHeader(name.key());
    if (header == null || header.value() == null) {
      return otherwise;
    }
    var text = new String(header.value(), UTF_8);
    return text.matches(form) ? text : otherwise;
  }
}
