package network.superblock.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.Topic;
import network.superblock.messages.TopicLayout;
import network.superblock.messages.envelope.EnvelopeVerifier;
import network.superblock.messages.envelope.SignedRecord;
import network.superblock.messages.envelope.Verification;
import network.superblock.messages.log.ReceivedRecord;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Reads and writes raw Kafka records, so that tests can act as an attacker or faulty client. */
public final class RawTopics implements AutoCloseable {

  private static final int MAX_RECORD_BYTES = 32 << 20;
  private static final String KEY_ID = "sbcp-key-id";

  private final String bootstrapServers;
  private final KafkaProducer<byte[], byte[]> producer;

  public RawTopics(String bootstrapServers) {
    this.bootstrapServers = bootstrapServers;
    this.producer =
        new KafkaProducer<>(
            Map.of(
                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                ProducerConfig.LINGER_MS_CONFIG,
                0,
                // The delivery timeout must exceed the longest broker outage in the tests.
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                300_000,
                ProducerConfig.MAX_REQUEST_SIZE_CONFIG,
                MAX_RECORD_BYTES),
            new ByteArraySerializer(),
            new ByteArraySerializer());
  }

  /** Returns all records of a topic, partition by partition. */
  public List<ConsumerRecord<byte[], byte[]>> read(String topic) {
    var found = new ArrayList<ConsumerRecord<byte[], byte[]>>();
    try (var consumer =
        new KafkaConsumer<>(
            Map.<String, Object>of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                20,
                ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG,
                MAX_RECORD_BYTES),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      var partitions =
          consumer.partitionsFor(topic).stream()
              .map(info -> new TopicPartition(topic, info.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions);
      while (ends.entrySet().stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        consumer.poll(Duration.ofMillis(100)).forEach(found::add);
      }
    }
    return found;
  }

  /** Returns a topic's validly signed records, partition by partition. */
  public List<ReceivedRecord> read(Topic topic, EnvelopeVerifier verifier) {
    var accepted = new ArrayList<ReceivedRecord>();
    for (var record : read(topic.topicName())) {
      var headers = new ArrayList<SignedRecord.Header>();
      record
          .headers()
          .forEach(h -> headers.add(new SignedRecord.Header(h.key(), bytes(h.value()))));
      var signed = new SignedRecord(topic, bytes(record.key()), headers, bytes(record.value()));
      if (verifier.verify(signed) instanceof Verification.Verified valid) {
        accepted.add(
            new ReceivedRecord(
                topic,
                record.partition(),
                record.offset(),
                Instant.ofEpochMilli(record.timestamp()),
                valid.sender(),
                valid.term(),
                valid.message()));
      }
    }
    return accepted;
  }

  /**
   * Deletes all records of a topic, as retention does.
   *
   * @return the offset that the next record of its first partition gets
   */
  public long truncate(String topic) {
    try (var admin = admin()) {
      var ends = ends(admin, List.of(topic));
      var deletions = new HashMap<TopicPartition, RecordsToDelete>();
      ends.forEach((partition, end) -> deletions.put(partition, RecordsToDelete.beforeOffset(end)));
      var _ = join(admin.deleteRecords(deletions).all());
      return Objects.requireNonNull(ends.get(new TopicPartition(topic, 0)));
    }
  }

  /** Creates the topics, and waits until every partition's leader responds. */
  void create(TopicLayout layout) {
    var topics =
        layout.definitions().stream()
            .map(
                it -> new NewTopic(it.name(), it.partitions(), it.replicas()).configs(it.configs()))
            .toList();
    var names = topics.stream().map(NewTopic::name).toList();
    try (var admin = admin()) {
      var _ = join(admin.createTopics(topics).all());
      Awaitility.await("the topics' leaders")
          .atMost(TestNetwork.TIMEOUT)
          .pollDelay(Duration.ZERO)
          .dontCatchUncaughtExceptions()
          .ignoreExceptionsMatching(failure -> failure.getCause() instanceof RetriableException)
          .until(() -> !ends(admin, names).isEmpty());
    }
  }

  /** Opens an admin client, which the caller must close. */
  public Admin admin() {
    return Admin.create(Map.of("bootstrap.servers", bootstrapServers));
  }

  private static Map<TopicPartition, Long> ends(Admin admin, List<String> topics) {
    var query = new HashMap<TopicPartition, OffsetSpec>();
    for (var topic : join(admin.describeTopics(topics).allTopicNames()).values()) {
      for (var each : topic.partitions()) {
        query.put(new TopicPartition(topic.name(), each.partition()), OffsetSpec.latest());
      }
    }
    var ends = new HashMap<TopicPartition, Long>();
    join(admin.listOffsets(query).all()).forEach((each, end) -> ends.put(each, end.offset()));
    return ends;
  }

  private static <T> T join(KafkaFuture<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }

  private static Bytes bytes(byte @Nullable [] value) {
    return value == null ? Bytes.EMPTY : Bytes.of(value);
  }

  /**
   * An injected invalid record that every consumer must reject.
   *
   * @param position the record's position, as {@code topic-partition-offset}
   * @param reason the rejection reason expected in its dead letter
   */
  public record Corrupted(String position, String reason) {}

  /**
   * Writes invalid Kafka records to every partition of a topic: a null value, garbage, and damaged
   * copies of the partition's last record (truncated, one bit flipped, wrong key).
   */
  public List<Corrupted> corrupt(String topic) {
    var genuine = new HashMap<Integer, ConsumerRecord<byte[], byte[]>>();
    for (var record : read(topic)) {
      if (record.value() != null) {
        genuine.put(record.partition(), record);
      }
    }
    var corrupted = new ArrayList<Corrupted>();
    for (var partition : producer.partitionsFor(topic)) {
      var number = partition.partition();
      var garbage = new byte[] {-1, 0, 42};
      corrupted.add(corrupt(new ProducerRecord<>(topic, number, null, null), "MALFORMED"));
      corrupted.add(corrupt(new ProducerRecord<>(topic, number, null, garbage), "BAD_HEADER"));
      var last = genuine.get(number);
      if (last == null) {
        continue;
      }
      var half = Arrays.copyOf(last.value(), last.value().length / 2);
      corrupted.add(corrupt(copyOf(last, half), "BAD_SIGNATURE"));
      corrupted.add(corrupt(copyOf(last, withOneBitFlipped(last.value())), "BAD_SIGNATURE"));
      corrupted.add(corrupt(underAnotherKey(last), "UNKNOWN_KEY"));
    }
    return corrupted;
  }

  private Corrupted corrupt(ProducerRecord<byte[], byte[]> record, String reason) {
    var where = write(record);
    return new Corrupted(where.topic() + "-" + where.partition() + "-" + where.offset(), reason);
  }

  /**
   * Writes one record, and returns its partition and offset.
   *
   * @throws IllegalStateException if the broker refuses it
   */
  public RecordMetadata write(ProducerRecord<byte[], byte[]> record) {
    try {
      return producer.send(record).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  /** Sets a topic's {@code max.message.bytes}. */
  public void limitRecords(Topic topic, int bytes) {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.topicName());
    var limit =
        new AlterConfigOp(
            new ConfigEntry("max.message.bytes", "" + bytes), AlterConfigOp.OpType.SET);
    try (var admin = admin()) {
      admin
          .incrementalAlterConfigs(Map.of(resource, List.of(limit)))
          .all()
          .toCompletionStage()
          .toCompletableFuture()
          .join();
    }
  }

  /** Writes a signed record with timestamp {@code at}, and returns its partition and offset. */
  public RecordMetadata write(SignedRecord signed, Instant at) {
    var key = signed.key().isEmpty() ? null : signed.key().toArray();
    var record =
        new ProducerRecord<>(
            signed.topic().topicName(), null, at.toEpochMilli(), key, signed.value().toArray());
    signed.headers().forEach(each -> record.headers().add(each.key(), each.value().toArray()));
    return write(record);
  }

  @Override
  public void close() {
    // Close without waiting: all writes are complete, and the broker may be down.
    producer.close(Duration.ZERO);
  }

  private static ProducerRecord<byte[], byte[]> copyOf(
      ConsumerRecord<byte[], byte[]> record, byte[] value) {
    return new ProducerRecord<>(
        record.topic(), record.partition(), record.key(), value, record.headers());
  }

  private static ProducerRecord<byte[], byte[]> underAnotherKey(
      ConsumerRecord<byte[], byte[]> record) {
    var forged = copyOf(record, record.value());
    forged.headers().remove(KEY_ID).add(KEY_ID, ("0x" + "66".repeat(20)).getBytes(UTF_8));
    return forged;
  }

  private static byte[] withOneBitFlipped(byte[] value) {
    var flipped = value.clone();
    flipped[flipped.length - 1] ^= 1;
    return flipped;
  }
}
