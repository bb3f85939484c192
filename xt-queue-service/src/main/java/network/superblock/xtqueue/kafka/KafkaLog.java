package network.superblock.xtqueue.kafka;

import java.util.List;
import java.util.Set;
import network.superblock.runtime.kafka.ReadFrom;
import network.superblock.runtime.kafka.Received;
import network.superblock.runtime.kafka.SlotEntry;
import network.superblock.runtime.kafka.TopicClients;
import network.superblock.runtime.kafka.TopicReader;
import network.superblock.wire.Topic;
import network.superblock.xtqueue.NetworkLog;
import network.superblock.xtqueue.NetworkLog.Reading;
import network.superblock.xtqueue.NetworkLog.Sink;
import network.superblock.xtqueue.fold.LogRecord;
import network.superblock.xtqueue.fold.Position;
import org.springframework.stereotype.Component;

/** Reads the slot topic beside the verdicts on blocks and what L1 makes of superblocks. */
@Component
final class KafkaLog implements NetworkLog {

  private final TopicClients clients;

  KafkaLog(TopicClients clients) {
    this.clients = clients;
  }

  @Override
  public Reading read(Position from, Sink sink) {
    var slots = clients.readSlots("slots", from.slot(), entries -> putSlots(entries, sink));
    try {
      var others =
          clients.read(
              "outcomes",
              Set.of(Topic.BLOCK_VERDICT, Topic.SUPERBLOCK),
              ReadFrom.offsets(from.others()),
              records -> put(records, sink));
      return new AllTopics(slots, others);
    } catch (RuntimeException e) {
      slots.close();
      throw e;
    }
  }

  private record AllTopics(TopicReader slots, TopicReader others) implements Reading {

    @Override
    public void close() {
      slots.close();
      others.close();
    }
  }

  private static void putSlots(List<SlotEntry> entries, Sink sink) throws InterruptedException {
    for (var entry : entries)
      sink.put(
          new LogRecord.OfSlot(entry.record(), entry.offset(), entry.timestamp(), entry.after()));
  }

  private static void put(List<Received> records, Sink sink) throws InterruptedException {
    for (var record : records)
      sink.put(
          new LogRecord.OfTopic(
              record.message(),
              record.topic().topicName() + "-" + record.partition(),
              record.offset(),
              record.timestamp()));
  }
}
