package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import network.superblock.protocol.SlotSchedule;

/**
 * The time from the start of a plan to its decision.
 *
 * @param time how long its rollups would still vote when it began
 * @param dueAt when the first of their blocks is due
 * @param isFull whether the allowance has kept an xT out
 */
record Turn(Instant beganAt, Duration time, Instant dueAt, long draftGas, boolean isFull) {

  /** An offer that does not start holds the rollups as long as an SCP timer. */
  static final Duration PATIENCE = Duration.ofSeconds(SlotSchedule.DEFAULT_SCP_SECONDS);

  /** Stands for a turn that an earlier leader of the queue has begun. */
  static Turn inherited(Instant now) {
    return new Turn(now, PATIENCE, now, 0, false);
  }

  Instant votesUntil() {
    return beganAt.plus(time);
  }

  /** Returns what it costs if it is lost: the rest of its block, or its length if that is more. */
  Duration costAt(Instant now) {
    return Duration.between(beganAt, now.isAfter(dueAt) ? now : dueAt);
  }
}
