package network.superblock.cli.kafka;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import network.superblock.api.block.CopiedRecord;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.client.ApiException;
import network.superblock.client.BlockApi;
import network.superblock.messages.Topic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Records lost from the end of the slot topic, of which block-store-service has a backup.
 *
 * @param from the first lost offset, which is the topic's current end offset
 * @param next the offset after the last lost record
 */
public record LostRecords(long from, long next) {

  private static final int PAGE = 500;

  /** Finds the records that Kafka's slot topic has lost but the block store's backup still has. */
  static Optional<LostRecords> of(Broker broker, NamedService blockStore) {
    // Read the end offset of the slot topic's backup before Kafka's own. Otherwise records written
    // between the two reads would look as if Kafka had lost them.
    var next = blockStore.call(client -> client.blocks().slotLog()).next();
    var end = SlotTopic.end(broker);
    return end < next ? Optional.of(new LostRecords(end, next)) : Optional.empty();
  }

  /** Checks for lost records by comparing the slot topic with the block store's backup. */
  public static Finding find(Broker broker, NamedService blockStore) {
    return finding(() -> of(broker, blockStore).map(lost -> lost.next() - lost.from()).orElse(0L));
  }

  /**
   * Checks whether Kafka has lost records of the slot topic, using block-store-service's metric.
   */
  public static Finding reportedBy(NamedService blockStore) {
    var gauge = "superblock.slot.records.lost";
    return finding(() -> (long) blockStore.callActuator(it -> it.metric(gauge)).value());
  }

  private static Finding finding(LongSupplier count) {
    var subject = Topic.SLOT.topicName();
    try {
      var lost = count.getAsLong();
      return lost == 0
          ? Finding.good(subject, "has lost nothing that block-store-service has copied")
          : Finding.bad(
              subject,
              "has lost its last %d records".formatted(lost),
              "look at the brokers' logs, disks and replicas, then run superblock restore-log;"
                  + " no xT starts until then");
    } catch (RefusedException | UnreachableException | KafkaException e) {
      return Finding.bad(subject, "cannot be compared with its copy", e);
    }
  }

  /**
   * Restores the slot topic's lost records from the block store's backup, at their old offsets.
   *
   * @param progress receives the offset up to which the records are restored
   * @throws RefusedException if the topic was written to after the loss; use {@link #rebuild}
   */
  void restore(Broker broker, NamedService blockStore, LongConsumer progress) throws IOException {
    if (from > 0 && !endsLikeTheCopy(broker, blockStore)) {
      throw new RefusedException(
          "a service wrote to sbcp.slot after the loss, so the lost records no longer fit. Run"
              + " superblock restore-log --rebuild, which replaces the topic with the copy in block-store-service. Save the topic first, with superblock replay --save");
    }
    try (var producer = producer(broker)) {
      append(producer, blockStore, progress);
    }
  }

  private boolean endsLikeTheCopy(Broker broker, NamedService blockStore) throws IOException {
    var copied = copied(blockStore, from - 1, 1).getFirst();
    return copied.offset() == from - 1
        && Arrays.equals(
            SlotTopic.valueAt(broker, from - 1), Utils.toNullableArray(copied.value()));
  }

  /**
   * Recreates the slot topic from the block store's backup, with each record at its original
   * offset. Can be retried after a failure, once the topic exists.
   */
  static void rebuild(Broker broker, NamedService blockStore, LongConsumer progress)
      throws IOException {
    var copy = blockStore.call(client -> client.blocks().slotLog());
    var all = new LostRecords(copy.oldest(), copy.next());
    if (all.next() == 0) {
      throw new RefusedException("block-store-service has copied nothing");
    }
    // Test access to the backup first, so that a missing API key is noticed before the Kafka topic
    // is deleted.
    var _ = copied(blockStore, all.from(), 1);
    try (var topic = TopicRenewal.of(broker, SlotTopic.PARTITION);
        var producer = producer(broker)) {
      topic.recreate();
      // Restored records must keep their offsets, so fill the new topic with empty records up to
      // the backup's first offset.
      for (var i = 0L; i < all.from(); i++) {
        var _ = producer.send(new ProducerRecord<>(Topic.SLOT.topicName(), 0, null, null));
      }
      producer.flush();
      topic.deleteRecordsBefore(all.from());
      all.append(producer, blockStore, progress);
    }
  }

  private void append(
      KafkaProducer<byte[], byte[]> producer, NamedService blockStore, LongConsumer progress)
      throws IOException {
    for (var at = from; at < next; ) {
      var sent = new ArrayList<Future<RecordMetadata>>();
      for (var record : copied(blockStore, at, PAGE)) {
        requireOffset(record.offset(), at + sent.size());
        sent.add(producer.send(toKafka(record)));
      }
      for (var each : sent) {
        requireOffset(at++, Broker.await(each).offset());
      }
      progress.accept(at);
    }
  }

  private static KafkaProducer<byte[], byte[]> producer(Broker broker) {
    var settings = broker.settings(Map.of(ProducerConfig.ACKS_CONFIG, "all"));
    // Allow only one produce request in flight. A newly created partition may reject the first
    // request and accept later ones, which would reorder the records.
    settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
    settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "zstd");
    settings.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, 2 * Topic.SLOT.maxMessageBytes());
    var bytes = new ByteArraySerializer();
    return new KafkaProducer<>(settings, bytes, bytes);
  }

  private static List<Record> copied(NamedService blockStore, long from, int limit) {
    var page = blockStore.callWithLongTimeout(client -> page(client.blocks(), from, limit));
    var records = new ArrayList<Record>();
    for (var item : page) {
      var batch = item.record().toArray();
      MemoryRecords.readableRecords(ByteBuffer.wrap(batch)).records().forEach(records::add);
    }
    if (records.isEmpty()) {
      throw new RefusedException("block-store-service has no copy of offset " + from);
    }
    return records;
  }

  /** Fetches a page of the slot topic's backup, with fewer records if the response is too big. */
  private static List<CopiedRecord> page(BlockApi store, long from, int limit) {
    try {
      return store.slotRecords(from, limit);
    } catch (ApiException.BadResponse e) {
      if (limit == 1) {
        throw e;
      }
      return page(store, from, Math.ceilDiv(limit, 4));
    }
  }

  private static ProducerRecord<byte[], byte[]> toKafka(Record record) {
    return new ProducerRecord<>(
        Topic.SLOT.topicName(),
        0,
        record.timestamp(),
        Utils.toNullableArray(record.key()),
        Utils.toNullableArray(record.value()),
        List.of(record.headers()));
  }

  private static void requireOffset(long original, long restored) {
    if (restored != original) {
      throw new RefusedException(
          "the record of offset %d would get offset %d. Stop all other writers of sbcp.slot"
              .formatted(original, restored));
    }
  }
}
