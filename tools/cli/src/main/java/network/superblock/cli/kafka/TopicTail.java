package network.superblock.cli.kafka;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.toMap;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import network.superblock.cli.command.RefusedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Reads all partitions of a topic, and sorts each poll's records by timestamp. */
final class TopicTail implements AutoCloseable {

  private static final Duration POLL = Duration.ofMillis(200);

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final List<TopicPartition> partitions = new ArrayList<>();

  /** Opens a Kafka topic for reading. The name may omit the prefix {@code sbcp.}. */
  TopicTail(Broker broker, String topic) {
    var topics = broker.topics();
    var found = topics.getOrDefault(topic, topics.get("sbcp." + topic));
    if (found == null) {
      throw new RefusedException(
          "there is no topic '%s' at %s; there are: %s"
              .formatted(topic, broker.bootstrapServers(), String.join(", ", topics.keySet())));
    }
    for (var each : found.partitions()) {
      partitions.add(new TopicPartition(found.name(), each.partition()));
    }
    this.consumer = broker.consumer(partitions, "earliest");
  }

  /**
   * Parses {@code beginning}, {@code end}, an offset or a time into a seek operation.
   *
   * @throws java.time.format.DateTimeParseException if the text is none of them
   */
  static Consumer<TopicTail> seeking(String text) {
    if (text.equals("beginning")) {
      return tail -> tail.consumer.seekToBeginning(tail.partitions);
    }
    if (text.equals("end")) {
      return tail -> tail.consumer.seekToEnd(tail.partitions);
    }
    if (text.matches("\\d{1,18}")) {
      return tail -> tail.partitions.forEach(p -> tail.consumer.seek(p, Long.parseLong(text)));
    }
    var time = Instant.parse(text);
    return tail -> tail.seek(time);
  }

  /** Streams the records up to the current end offsets, or forever if {@code follow} is set. */
  Stream<ShownRecord> records(boolean follow) {
    var ends = consumer.endOffsets(partitions).entrySet();
    return Stream.generate(
            () -> ends.stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue()))
        .takeWhile(hasMore -> hasMore || follow)
        .flatMap(_ -> poll());
  }

  @Override
  public void close() {
    consumer.close();
  }

  private void seek(Instant time) {
    var ends = consumer.endOffsets(partitions);
    var found =
        consumer.offsetsForTimes(
            partitions.stream().collect(toMap(p -> p, _ -> time.toEpochMilli())));
    ends.forEach((partition, end) -> {
      var first = found.get(partition);
      consumer.seek(partition, first == null ? end : first.offset());
    });
  }

  private Stream<ShownRecord> poll() {
    return StreamSupport.stream(consumer.poll(POLL).spliterator(), false)
        .sorted(comparingLong(ConsumerRecord::timestamp))
        .map(ShownRecord::new);
  }
}
