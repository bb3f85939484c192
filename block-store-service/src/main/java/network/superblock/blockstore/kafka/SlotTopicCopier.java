package network.superblock.blockstore.kafka;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import network.superblock.api.block.CopiedRecord;
import network.superblock.blockstore.postgres.SlotLogRepository;
import network.superblock.ethereum.Bytes;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.service.lifecycle.Threads;
import network.superblock.service.postgres.JsonRows;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Backs up the slot topic to the database. Runs on every replica, so that one replica's outage
 * leaves no gap in the backup.
 */
@Component
final class SlotTopicCopier implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(SlotTopicCopier.class);
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final TopicClients clients;
  private final SlotLogRepository copy;
  private volatile long missing;

  private @Nullable Thread thread;

  /** The slot topic consumer. Confined to the copier's thread, and reopened after a failure. */
  private @Nullable Consumer<byte[], byte[]> topic;

  SlotTopicCopier(TopicClients clients, SlotLogRepository copy, MeterRegistry meters) {
    this.clients = clients;
    this.copy = copy;

    Gauge.builder("superblock.slot.records.lost", this, self -> self.missing)
        .description("How many of the last records of the slot topic Kafka has lost")
        .register(meters);
  }

  @Override
  public synchronized void start() {
    thread = Thread.ofPlatform().daemon().name("slot-topic-copier").start(this::run);
  }

  @Override
  public synchronized void stop() {
    if (thread == null) {
      return;
    }
    Threads.stop(thread);
    thread = null;
  }

  private void run() {
    try {
      while (true) {
        BackOff.DEFAULT.retry("copying the slot topic", _ -> true, this::copyNext);
      }
    } catch (InterruptedException _) {
      // The service is shutting down.
    }
  }

  /** Backs up the slot topic's next records. Fails if the backup is ahead of the topic. */
  private int copyNext() {
    try {
      if (topic == null) {
        topic = clients.openSlotTopic("copy");
        seekToEndOfCopy(topic);
      }
      var records = new ArrayList<CopiedRecord>();
      while (records.isEmpty()) {
        for (var record : topic.poll(POLL)) {
          records.add(copied(record));
        }
      }
      copy.add(new JsonRows(records)).block(TIMEOUT);
      return records.size();
    } catch (RuntimeException e) {
      try (var _ = topic) {
        topic = null;
        throw e;
      }
    }
  }

  private void seekToEndOfCopy(Consumer<byte[], byte[]> topic) {
    var slots = topic.assignment();
    var next = copy.extent().blockOptional(TIMEOUT).orElseThrow().next();
    topic.seekToBeginning(slots);
    for (var partition : slots) {
      noteLoss(next - topic.endOffsets(slots).getOrDefault(partition, 0L));
      if (next > topic.position(partition)) {
        topic.seek(partition, next);
      }
    }
  }

  private void noteLoss(long records) {
    if (missing == 0 && records > 0) {
      log.error(
          "sbcp.slot has lost its last {} records: ./superblock doctor says what to do", records);
    }
    missing = Math.max(0, records);
  }

  private static CopiedRecord copied(ConsumerRecord<byte[], byte[]> read) {
    var simple =
        new SimpleRecord(read.timestamp(), read.key(), read.value(), read.headers().toArray());
    var buffer = MemoryRecords.withRecords(read.offset(), Compression.NONE, simple).buffer();
    var bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return new CopiedRecord(read.offset(), Instant.ofEpochMilli(read.timestamp()), Bytes.of(bytes));
  }
}
