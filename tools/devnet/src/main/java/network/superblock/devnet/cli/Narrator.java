package network.superblock.devnet.cli;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;
import network.superblock.cli.kafka.MessageNarrator;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Prints the notable records of the network's Kafka topics, for --verbose. */
final class Narrator implements AutoCloseable {

  private static final Set<Topic> TOPICS =
      EnumSet.of(Topic.SLOT, Topic.VOTE, Topic.BLOCK_VERDICT, Topic.SUPERBLOCK);

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final MessageNarrator narration = new MessageNarrator();
  private final Terminal terminal;
  private final Thread thread;

  /** Starts printing the Kafka records written since {@code begin}. The topics must exist. */
  Narrator(Instant begin, String kafka, Terminal terminal) {
    this.terminal = terminal;
    // Fetch Kafka records about once per second, which is enough for printing them to a user.
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers",
            kafka,
            "client.id",
            "narrator",
            "fetch.min.bytes",
            64 << 10,
            "fetch.max.wait.ms",
            1000);
    var bytes = new ByteArrayDeserializer();
    this.consumer = new KafkaConsumer<>(settings, bytes, bytes);
    seek(begin);
    this.thread = Thread.ofPlatform().daemon().name("narrator").start(this::run);
  }

  private void seek(Instant begin) {
    var times = new HashMap<TopicPartition, Long>();
    for (var topic : TOPICS) {
      for (var info : consumer.partitionsFor(topic.topicName())) {
        times.put(new TopicPartition(info.topic(), info.partition()), begin.toEpochMilli());
      }
    }
    consumer.assign(times.keySet());
    consumer.endOffsets(times.keySet()).forEach(consumer::seek);
    for (var first : consumer.offsetsForTimes(times).entrySet()) {
      if (first.getValue() != null) {
        consumer.seek(first.getKey(), first.getValue().offset());
      }
    }
  }

  private void run() {
    try (consumer) {
      while (true) {
        print(consumer.poll(Duration.ofSeconds(1)));
      }
    } catch (WakeupException e) {
      // Expected at shutdown: close() interrupts the Kafka consumer's poll.
    }
  }

  /** Prints the records in timestamp order, because a poll groups them by topic. */
  private void print(ConsumerRecords<byte[], byte[]> records) {
    StreamSupport.stream(records.spliterator(), false)
        .sorted(Comparator.comparingLong(ConsumerRecord::timestamp))
        .forEach(this::print);
  }

  private void print(ConsumerRecord<byte[], byte[]> record) {
    var time = Instant.ofEpochMilli(record.timestamp());
    switch (MessageCodec.decode(Bytes.of(record.value()))) {
      case Decoding.Decoded(var _, var message) ->
          narration.describe(message).ifPresent(line -> terminal.say(time, line));
      case Decoding.Malformed(var reason) -> terminal.say(time, "unreadable record: " + reason);
    }
  }

  @Override
  public void close() {
    consumer.wakeup();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
