package network.superblock.blockstore.kafka;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import network.superblock.blockstore.BlockTopics;
import network.superblock.blockstore.BlockTopics.Reading;
import network.superblock.blockstore.BlockTopics.Sink;
import network.superblock.blockstore.StoreInput;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.message.InputOffsets;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.runtime.kafka.Outgoing;
import network.superblock.runtime.kafka.ReadFrom;
import network.superblock.runtime.kafka.SlotEntry;
import network.superblock.runtime.kafka.SlotReceiver;
import network.superblock.runtime.kafka.TopicClients;
import network.superblock.runtime.kafka.TopicReader;
import network.superblock.runtime.kafka.TopicWriter;
import network.superblock.runtime.lifecycle.UnavailableException;
import network.superblock.runtime.postgres.LogPosition;
import network.superblock.wire.Topic;
import org.jspecify.annotations.Nullable;

/** The block store's topics in Kafka. */
final class KafkaBlockTopics implements BlockTopics, AutoCloseable {

  private final TopicClients clients;
  private final TopicWriter writer;

  KafkaBlockTopics(TopicClients clients) {
    this.clients = clients;
    this.writer = clients.writer("verdicts");
  }

  @Override
  public Reading read(LogPosition from, Sink sink) {
    return new AllTopics(clients, from, sink);
  }

  /** The slot topic says what blocks must hold: it is read to its end before any block is. */
  private static final class AllTopics implements Reading, SlotReceiver {

    private final TopicClients clients;
    private final LogPosition from;
    private final Sink sink;
    private final TopicReader slots;
    private @Nullable TopicReader others;
    private boolean closed;

    AllTopics(TopicClients clients, LogPosition from, Sink sink) {
      this.clients = clients;
      this.from = from;
      this.sink = sink;
      this.slots = clients.readSlots("slots", from.slot(), this);
    }

    @Override
    public void receive(List<SlotEntry> entries) throws InterruptedException {
      for (var entry : entries) sink.put(new StoreInput.SlotRead(entry));
    }

    @Override
    public synchronized void caughtUp() {
      if (closed) return;
      others =
          clients.read(
              "blocks",
              Set.of(Topic.BLOCK, Topic.SUPERBLOCK),
              ReadFrom.offsets(from.others()),
              records -> {
                for (var record : records) sink.put(new StoreInput.TopicRead(record));
              });
    }

    @Override
    public synchronized boolean hasRead(InputOffsets ends) {
      if (others == null) return false;
      var next = others.next().next();
      return ends.next().entrySet().stream()
          .allMatch(end -> next.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    @Override
    public void close() {
      slots.close();
      synchronized (this) {
        closed = true;
        if (others != null) others.close();
      }
    }
  }

  @Override
  public InputOffsets endOf(ChainId chain) {
    // All partitions: a few more records do no harm.
    return clients.ends(Set.of(Topic.BLOCK));
  }

  @Override
  public void tell(List<? extends ProtocolMessage> messages) throws InterruptedException {
    var outgoing =
        messages.stream().map(message -> Outgoing.of(Topic.BLOCK_VERDICT, message)).toList();
    try {
      var _ = writer.append(outgoing).get();
    } catch (ExecutionException e) {
      throw new UnavailableException("the verdict topic cannot be written", e);
    }
  }

  @Override
  public void close() {
    writer.close();
  }
}
