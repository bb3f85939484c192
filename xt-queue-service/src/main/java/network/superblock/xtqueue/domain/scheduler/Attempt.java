package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import network.superblock.protocol.SlotSchedule;

/**
 * One attempt to commit a bundle, from the start of planning to the decision.
 *
 * @param votesUntil when the earliest of the rollups stops voting for its block
 * @param dueAt when the earliest of the rollups' blocks is due
 * @param isFull whether the gas budget excluded an xT
 * @param sealWait how long the offer waited for the blocks with the previous slot's xTs
 */
record Attempt(
    Instant beganAt,
    Instant votesUntil,
    Instant dueAt,
    long draftGas,
    boolean isFull,
    Duration sealWait) {

  /** How long the queue waits for voting on an offered bundle to start: one vote timeout. */
  static final Duration TIMEOUT = Duration.ofSeconds(SlotSchedule.DEFAULT_SCP_SECONDS);

  /** Returns placeholder timings for a bundle that a previous queue leader offered. */
  static Attempt inherited(Instant now) {
    return new Attempt(now, now, now, 0, false, Duration.ZERO);
  }

  Attempt withSealWait(Duration wait) {
    return new Attempt(beganAt, votesUntil, dueAt, draftGas, isFull, wait);
  }

  /**
   * Returns the time that the rollups lose if this bundle fails: from the start of its planning
   * until its block is due, or until now if that is later.
   */
  Duration costAt(Instant now) {
    return Duration.between(beganAt, now.isAfter(dueAt) ? now : dueAt);
  }
}
