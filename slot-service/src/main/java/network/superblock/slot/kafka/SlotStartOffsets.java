package network.superblock.slot.kafka;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.message.SlotRecord;

/** Tracks the log offsets at which recent slots start. A replica can resume from any of them. */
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

  /**
   * Tracks a slot topic record. If the record starts a slot, returns the offset of the oldest
   * tracked slot, where a new replica should begin reading.
   */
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
