package network.superblock.preconfirmation.lookahead;

import java.util.concurrent.ConcurrentSkipListMap;
import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/** A signer schedule whose slots the caller adds one by one. Other slots' signers are unknown. */
public final class ScheduledLookahead implements Lookahead {

  private final ConcurrentSkipListMap<Long, ScheduledSlot> slots = new ConcurrentSkipListMap<>();
  private final int maxSlots;

  private record ScheduledSlot(long end, SlotAssignment assignment) {}

  /** Creates an empty signer schedule that retains only the latest {@code maxSlots} slots. */
  public ScheduledLookahead(int maxSlots) {
    if (maxSlots <= 0) {
      throw new IllegalArgumentException("keep at least one slot");
    }
    this.maxSlots = maxSlots;
  }

  /** Sets or replaces the signer of a slot. The slot's start and end are in Unix seconds. */
  public void learn(long start, long end, Address signer) {
    learn(
        start,
        new ScheduledSlot(end, new SlotAssignment.Known(signer, UInt256.of(Math.max(end, 0)))));
  }

  /** Marks the slot as vacant: nobody may preconfirm a block in it. */
  public void learnVacant(long start, long end) {
    learn(start, new ScheduledSlot(end, new SlotAssignment.Impossible()));
  }

  /** Returns the Unix time at which the known signer schedule ends, or zero if it is empty. */
  public long end() {
    var last = slots.lastEntry();
    return last == null ? 0 : last.getValue().end();
  }

  @Override
  public SlotAssignment assignmentOf(UInt256 timestamp, UInt256 submissionWindowEnd) {
    var time = timestamp.saturated();
    var slot = slots.lowerEntry(time);
    return slot != null && time <= slot.getValue().end()
        ? slot.getValue().assignment()
        : new SlotAssignment.Unknown();
  }

  private void learn(long start, ScheduledSlot slot) {
    if (start < 0 || slot.end() <= start) {
      throw new IllegalArgumentException("a slot needs 0 <= start < end");
    }
    slots.put(start, slot);
    while (slots.size() > maxSlots) {
      slots.pollFirstEntry();
    }
  }
}
