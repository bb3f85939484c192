package network.superblock.preconfirmation.lookahead;

import java.util.concurrent.ConcurrentSkipListMap;
import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/** A signer schedule that the caller fills slot by slot. In gaps, the signer is unknown. */
public final class ScheduledLookahead implements Lookahead {

  private final ConcurrentSkipListMap<Long, ScheduledTurn> slots = new ConcurrentSkipListMap<>();
  private final int most;

  private record ScheduledTurn(long end, Turn turn) {}

  /** Keeps the last {@code most} slots. */
  public ScheduledLookahead(int most) {
    if (most <= 0) {
      throw new IllegalArgumentException("keep at least one slot");
    }
    this.most = most;
  }

  /**
   * Sets or replaces the signer of a slot.
   *
   * @param start the slot's start in Unix seconds, like {@code end}
   */
  public void learn(long start, long end, Address signer) {
    learn(start, new ScheduledTurn(end, new Turn.Known(signer, UInt256.of(Math.max(end, 0)))));
  }

  /** Marks the slot as vacant: nobody may preconfirm a block in it. */
  public void learnVacant(long start, long end) {
    learn(start, new ScheduledTurn(end, new Turn.Impossible()));
  }

  /** Returns the Unix time at which the last slot ends, or zero. */
  public long end() {
    var last = slots.lastEntry();
    return last == null ? 0 : last.getValue().end();
  }

  @Override
  public Turn turnOf(UInt256 timestamp, UInt256 submissionWindowEnd) {
    var time = timestamp.saturated();
    var slot = slots.floorEntry(time);
    return slot != null && time < slot.getValue().end()
        ? slot.getValue().turn()
        : new Turn.Unknown();
  }

  private void learn(long start, ScheduledTurn slot) {
    if (start < 0 || slot.end() <= start) {
      throw new IllegalArgumentException("a slot needs 0 <= start < end");
    }
    slots.put(start, slot);
    while (slots.size() > most) {
      slots.pollFirstEntry();
    }
  }
}
