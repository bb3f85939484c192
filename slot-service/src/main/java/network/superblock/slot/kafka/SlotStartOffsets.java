package network.superblock.slot.kafka;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.message.SlotRecord;

/** Remembers where the last slots start in the log: a replica may begin in front of any of them. */
final class SlotStartOffsets {

  private final int kept;
  private final Deque<SlotLogPosition> starts = new ArrayDeque<>();
  private SlotLogPosition end;

  SlotStartOffsets(int kept, SlotLogPosition from) {
    this.kept = kept;
    this.end = from;
  }

  SlotLogPosition end() {
    return end;
  }

  /** Notes the entry. If it starts a slot, returns the place where a new replica may begin. */
  Optional<SlotLogPosition> read(SlotEntry entry) {
    var before = end;
    end = entry.after();
    if (!(entry.record() instanceof SlotRecord.Opens)) {
      return Optional.empty();
    }
    starts.add(before);
    if (starts.size() > kept) {
      starts.remove();
    }
    return Optional.of(starts.element());
  }
}
