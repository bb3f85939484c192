package network.superblock.protocol;

import java.time.Duration;
import java.time.Instant;

/**
 * When each slot starts, seals and ends. See docs/spec/time.md, "Time".
 *
 * @param genesis when slot 1 starts; every service of one network must agree on it
 * @param duration a slot's length
 * @param sealCutover the time from a slot's start until it stops accepting xTs
 * @param scpTimer the timeout for the rollups' votes on a bundle, after which it aborts
 */
public record SlotSchedule(
    Instant genesis, Duration duration, Duration sealCutover, Duration scpTimer) {

  /** The default slot duration. */
  public static final int DEFAULT_SLOT_SECONDS = 12;

  /** The default timeout for the votes on a bundle (the SCP timer). */
  public static final int DEFAULT_SCP_SECONDS = 3;

  public SlotSchedule {
    if (!scpTimer.isPositive()) {
      throw new IllegalArgumentException("SCP timer must be positive");
    }
    if (scpTimer.compareTo(sealCutover) >= 0) {
      throw new IllegalArgumentException("SCP timer must be shorter than the seal cutover");
    }
    if (sealCutover.compareTo(duration) >= 0) {
      throw new IllegalArgumentException("seal cutover must lie before the slot's end");
    }
  }

  /** Returns the slot in progress at {@code now}; slot 0 before genesis. */
  public Slot slotAt(Instant now) {
    return now.isBefore(genesis)
        ? new Slot(0)
        : new Slot(Duration.between(genesis, now).toNanos() / duration.toNanos() + 1);
  }

  /**
   * Returns the slot that accepts xTs at {@code now}. Each slot stops accepting them at a fixed
   * cutover time, and the next slot then opens.
   */
  public Slot openAt(Instant now) {
    var slot = slotAt(now);
    return now.isBefore(cutoverOf(slot)) ? slot : slot.next();
  }

  public Instant startOf(Slot slot) {
    return genesis.plusNanos(Math.multiplyExact(duration.toNanos(), slot.value() - 1));
  }

  public Instant cutoverOf(Slot slot) {
    return startOf(slot).plus(sealCutover);
  }

  public Instant endOf(Slot slot) {
    return startOf(slot.next());
  }
}
