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
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.Record;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * The last records of a slot topic that Kafka has lost and block-store-service has copied.
 *
 * @param from the offset of the first one, where the topic ends now
 * @param next the offset after the last one
 */
public record LostRecords(long from, long next) {

  private static final int PAGE = 500;

  /** Finds the lost records, if there are any. */
  static Optional<LostRecords> of(Broker broker, NamedService blockStore) {
    // Read the copy's end first. Otherwise records that arrive in between would look lost.
    var next = blockStore.ask(client -> client.blocks().slotLog()).next();
    var end = SlotTopic.end(broker);
    return end < next ? Optional.of(new LostRecords(end, next)) : Optional.empty();
  }

  /** Reports a loss for {@code superblock doctor}, by comparing the topic with its copy. */
  public static Finding find(Broker broker, NamedService blockStore) {
    return finding(() -> of(broker, blockStore).map(lost -> lost.next() - lost.from()).orElse(0L));
  }

  /** Reports the loss that block-store-service has noticed itself. */
  public static Finding reportedBy(NamedService blockStore) {
    var gauge = "superblock.slot.records.lost";
    return finding(() -> (long) blockStore.askActuator(it -> it.metric(gauge)).value());
  }

  private static Finding finding(LongSupplier count) {
    var place = Topic.SLOT.topicName();
    try {
      var lost = count.getAsLong();
      return lost == 0
          ? Finding.good(place, "has lost nothing that block-store-service has copied")
          : Finding.bad(
              place,
              "has lost its last %d records".formatted(lost),
              "look at the brokers' logs, disks and replicas, then run superblock restore-log;"
                  + " no xT starts until then");
    } catch (RefusedException | UnreachableException | KafkaException e) {
      return Finding.bad(place, "cannot be compared with its copy", e);
    }
  }

  /**
   * Appends the records, so that each has the offset that it had.
   *
   * @param progress is told the offset up to which they are back
   * @throws RefusedException if they no longer fit, since somebody has written to the topic: it can
   *     be {@link #rebuild rebuilt}
   */
  void putBack(Broker broker, NamedService blockStore, LongConsumer progress) throws IOException {
    if (from > 0 && !endsLikeTheCopy(broker, blockStore)) {
      throw new RefusedException(
          "a service wrote to sbcp.slot after the loss, so the lost records no longer fit. Run"
              + " superblock restore-log --rebuild, which recreates the topic from the copy");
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
   * Deletes the topic and refills it from the copy, each record at its old offset. After a failure
   * it can be called again, once the topic exists.
   */
  static void rebuild(Broker broker, NamedService blockStore, LongConsumer progress)
      throws IOException {
    var copy = blockStore.ask(client -> client.blocks().slotLog());
    var all = new LostRecords(copy.oldest(), copy.next());
    if (all.next() == 0) {
      throw new RefusedException("block-store-service has copied nothing");
    }
    // A missing API key must show before the topic is deleted.
    var _ = copied(blockStore, all.from(), 1);
    try (var topic = TopicRenewal.of(broker, SlotTopic.PARTITION);
        var producer = producer(broker)) {
      topic.makeAnew();
      // Kafka counts offsets from 0, so pad the topic until the copy's first offset.
      for (var i = 0L; i < all.from(); i++) {
        var _ = producer.send(new ProducerRecord<>(Topic.SLOT.topicName(), 0, null, null));
      }
      producer.flush();
      topic.forgetBefore(all.from());
      all.append(producer, blockStore, progress);
    }
  }

  private void append(
      KafkaProducer<byte[], byte[]> producer, NamedService blockStore, LongConsumer progress)
      throws IOException {
    for (var at = from; at < next; ) {
      var sent = new ArrayList<Future<RecordMetadata>>();
      for (var record : copied(blockStore, at, PAGE)) {
        requireOffset(at + sent.size(), record.offset());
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
    // A new partition may refuse the first of several requests and take the others.
    settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
    settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "zstd");
    settings.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, 2 * Topic.SLOT.maxMessageBytes());
    var bytes = new ByteArraySerializer();
    return new KafkaProducer<>(settings, bytes, bytes);
  }

  private static List<Record> copied(NamedService blockStore, long from, int limit) {
    var page = blockStore.askPatiently(client -> page(client.blocks(), from, limit));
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

  /** Asks for fewer records while the answer is too large for the client. A single one fits. */
  private static List<CopiedRecord> page(BlockApi store, long from, int limit) {
    try {
      return store.slotRecords(from, limit);
    } catch (ApiException.BadAnswer e) {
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

  private static void requireOffset(long expected, long found) {
    if (found != expected) {
      throw new RefusedException(
          "the record of offset %d would get offset %d. Stop all other writers of sbcp.slot"
              .formatted(found, expected));
    }
  }
}
