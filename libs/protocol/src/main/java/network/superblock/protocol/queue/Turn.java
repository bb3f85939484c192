package network.superblock.protocol.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SlotSchedule;

/**
 * The time from the start of a plan to its decision.
 *
 * @param time how long its rollups would still vote when it began
 * @param dueAt when the first of their blocks is due
 * @param parents the parents of these blocks
 * @param isFull whether the allowance has kept an xT out
 */
record Turn(
    Instant beganAt,
    Duration time,
    Instant dueAt,
    Set<Hash32> parents,
    long draftGas,
    boolean isFull) {

  /** An offer that does not start holds the rollups as long as an SCP timer. */
  static final Duration PATIENCE = Duration.ofSeconds(SlotSchedule.DEFAULT_SCP_SECONDS);

  /** Stands for a turn that an earlier leader of the queue has begun. */
  static Turn inherited(Instant now) {
    return new Turn(now, PATIENCE, now, Set.of(), 0, false);
  }

  Instant votesUntil() {
    return beganAt.plus(time);
  }

  /** Returns its length so far, and also the rest of its block if no such turn fits there. */
  Duration costAt(Instant now) {
    var fitsAgain = now.plus(Duration.between(beganAt, now)).isBefore(votesUntil());
    return Duration.between(beganAt, fitsAgain || now.isAfter(dueAt) ? now : dueAt);
  }
}
