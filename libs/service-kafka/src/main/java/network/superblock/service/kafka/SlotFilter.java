package network.superblock.service.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.messages.MessageType;
import network.superblock.messages.envelope.EnvelopeHeader;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.message.SlotRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Filters the slot topic, dropping records that the current leader did not write. Verifies each
 * record's signature against the keys in force in the most recently opened slot. Confined to the
 * Kafka reader's thread.
 */
final class SlotFilter implements Receiver {

  private final RecordDecoder decoder;
  private final KeyRing ring;
  private final SlotReceiver receiver;
  private final Consumer<SenderKeys> keysChanged;
  private final boolean needsSlotStart;
  private final List<SlotEntry> pending = new ArrayList<>();
  private SenderKeys keys;
  private LeaderFilter filter;
  private long l1Block;
  private long next;
  private boolean acceptedSlotStart;
  private boolean refusedSlotStart;

  SlotFilter(
      SlotLogPosition from,
      RecordDecoder decoder,
      KeyRing ring,
      SlotReceiver receiver,
      Consumer<SenderKeys> keysChanged,
      boolean needsSlotStart) {
    this.decoder = decoder;
    this.ring = ring;
    this.receiver = receiver;
    this.keysChanged = keysChanged;
    this.needsSlotStart = needsSlotStart;
    this.keys = ring.since(from.l1Block());
    this.filter = from.leader().map(LeaderFilter::after).orElseGet(LeaderFilter::atStart);
    this.l1Block = from.l1Block();
    this.next = from.next();
  }

  Optional<ReceivedRecord> decode(ConsumerRecord<byte[], byte[]> record) {
    var received = decoder.decode(record, keys);
    var type = RecordDecoder.header(record, EnvelopeHeader.MESSAGE_TYPE).orElse("");
    if (received.isEmpty()) {
      refusedSlotStart |= type.equals(MessageType.START_SLOT.wireName());
    }
    // Skip records that were already processed: a batch is redelivered if it fails halfway.
    else if (record.offset() >= next) {
      add(received.get());
    }
    return received;
  }

  private void add(ReceivedRecord received) {
    next = received.offset() + 1;
    var record = (SlotRecord) received.message();
    var writer = new Leader(received.term(), received.sender().name());
    var reading = filter.read(writer, record);
    filter = reading.next();
    if (!(reading instanceof LeaderFilter.Reading.Accepted)) {
      return;
    }
    if (record instanceof SlotRecord.Opens opens) {
      l1Block = opens.opening().l1Block().number();
      acceptedSlotStart = true;
      keys = ring.in(opens.opening());
      keysChanged.accept(keys);
    }
    var after = new SlotLogPosition(next, Optional.of(writer), l1Block);
    pending.add(new SlotEntry(received.offset(), received.timestamp(), writer, record, after));
  }

  @Override
  public void receive(List<ReceivedRecord> records) throws Exception {
    if (!pending.isEmpty()) {
      receiver.receive(List.copyOf(pending));
    }
    pending.clear();
  }

  @Override
  public void caughtUp() throws Exception {
    if (needsSlotStart && refusedSlotStart && !acceptedSlotStart) {
      throw new IllegalStateException(
          "sbcp.slot holds slots, but this service can verify none of them:"
              + " check superblock.l1.registry, superblock.l1.url and superblock.network.id");
    }
    receiver.caughtUp();
  }
}
