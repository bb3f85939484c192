package network.superblock.slot.kafka;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.messages.Topic;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.Leader;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.kafka.SharedSlotLogPosition;
import network.superblock.service.kafka.SlotReceiver;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.slot.SlotInput;
import network.superblock.slot.domain.PublisherInput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds the slot topic to the publisher. Starts at the saved offset of a recent slot, or at the
 * oldest record if none is saved.
 */
public final class SlotLogReader implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(SlotLogReader.class);
  private static final String PURPOSE = "slots";

  private final TopicClients clients;
  private final Inbox<SlotInput> inbox;
  private final int slots;
  private Optional<TopicReader> reader = Optional.empty();
  private volatile long read;

  /** Creates a consumer of the slot topic that starts {@code slots} slots in the past. */
  public SlotLogReader(TopicClients clients, Inbox<SlotInput> inbox, int slots) {
    this.clients = clients;
    this.inbox = inbox;
    this.slots = slots;
  }

  /** Returns the offset after the last record that was read. */
  public long read() {
    return read;
  }

  @Override
  public synchronized void start() {
    var shared = clients.sharedSlotPosition(PURPOSE);
    reader = Optional.of(readFrom(shared.read().orElse(SlotLogPosition.BEGINNING), shared));
  }

  private TopicReader readFrom(SlotLogPosition from, SharedSlotLogPosition shared) {
    try {
      return clients.readOwnSlots(PURPOSE, from, new ToInbox(from, shared));
    } catch (IllegalArgumentException e) {
      log.warn("reading the slot topic from its beginning: {}", e.getMessage());
      return clients.readOwnSlots(
          PURPOSE, SlotLogPosition.BEGINNING, new ToInbox(SlotLogPosition.BEGINNING, shared));
    }
  }

  /** Returns true if reading starts at offset 0 of the slot topic, so no record is missed. */
  private boolean isWhole(SlotLogPosition from) {
    if (!from.equals(SlotLogPosition.BEGINNING)) {
      return false;
    }
    var oldest = clients.starts(Set.of(Topic.SLOT)).next().values();
    return oldest.stream().allMatch(offset -> offset == 0);
  }

  @Override
  public synchronized void stop() {
    reader.ifPresent(TopicReader::close);
    reader = Optional.empty();
  }

  private final class ToInbox implements SlotReceiver {

    private final SharedSlotLogPosition shared;
    private final SlotStartOffsets recent;
    private boolean mustSignalWholeLog;
    private boolean caughtUp;

    ToInbox(SlotLogPosition from, SharedSlotLogPosition shared) {
      this.shared = shared;
      this.recent = new SlotStartOffsets(slots, from);
      this.mustSignalWholeLog = isWhole(from);
    }

    private void begin() throws InterruptedException {
      if (mustSignalWholeLog) {
        inbox.put(new SlotInput.OtherInput(new PublisherInput.LogIsWhole()));
      }
      mustSignalWholeLog = false;
    }

    @Override
    public void receive(List<SlotEntry> entries) throws InterruptedException {
      begin();
      for (var entry : entries) {
        inbox.put(new SlotInput.EntryRead(entry));
        var restart = recent.read(entry);
        read = entry.after().next();
        if (caughtUp) {
          restart.ifPresent(position -> shared.store(position, read));
        }
      }
    }

    @Override
    public void caughtUp() throws InterruptedException {
      begin();
      caughtUp = true;
      var term = recent.end().leader().map(Leader::term).orElse(new Term(0));
      inbox.put(new SlotInput.OtherInput(new PublisherInput.LogCaughtUp(term)));
    }
  }
}
