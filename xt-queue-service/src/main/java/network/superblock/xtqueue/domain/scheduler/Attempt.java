package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import network.superblock.protocol.SlotSchedule;

/**
 * One attempt to commit a bundle, from the start of planning to the decision.
 *
 * @param time the time from the attempt's start to the rollups' voting deadline
 * @param dueAt when the earliest of the rollups' blocks is due
 * @param isFull whether the gas allowance excluded an xT
 */
record Attempt(Instant beganAt, Duration time, Instant dueAt, long draftGas, boolean isFull) {

  /** How long the queue waits for voting on an offered bundle to start: one vote timeout. */
  static final Duration TIMEOUT = Duration.ofSeconds(SlotSchedule.DEFAULT_SCP_SECONDS);

  /** Returns placeholder timings for a bundle that a previous queue leader offered. */
  static Attempt inherited(Instant now) {
    return new Attempt(now, TIMEOUT, now, 0, false);
  }

  Instant votesUntil() {
    return beganAt.plus(time);
  }

  /**
   * Returns the time that the rollups lose if this bundle fails: from the start of its planning
   * until its block is due, or until now if that is later.
   */
  Duration costAt(Instant now) {
    return Duration.between(beganAt, now.isAfter(dueAt) ? now : dueAt);
  }
}
