package network.superblock.protocol.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import network.superblock.protocol.queue.RollupGroup.Turn;

/**
 * Learns how much gas a group of rollups gets from the start of a plan to its decision in a second.
 * Gas means the gas limits of all legs, the draft's too. See docs/policy/budgets.md, "The size of a
 * bundle".
 */
final class Pace {

  /** This is about thirteen swaps. */
  private static final long FIRST_GAS_A_SECOND = 16_000_000;

  private long gasASecond = FIRST_GAS_A_SECOND;
  private long gasOfABlock = Long.MAX_VALUE;
  private Duration lastTurn = Duration.ZERO;
  private Duration lastCommit = Duration.ZERO;

  /** Returns the gas that would be decided within this time, and has room in the blocks. */
  long allowance(Duration time) {
    // xTs may use half of a block, and the next ones may be a little heavier than the last.
    return Math.min(gasASecond / 1000 * time.toMillis(), gasOfABlock / 16 * 7);
  }

  /** Takes the gas that would fill a block, judging by the last plan. */
  void planned(long gasOfAFullBlock) {
    gasOfABlock = gasOfAFullBlock;
  }

  /** Returns how long before the last moment for votes a plan must start to have a chance. */
  Duration leastTime() {
    return Duration.ofMillis(Math.max(100, lastTurn.toMillis() / 2));
  }

  /** Returns how long before the last moment for votes an offer must be made to have a chance. */
  Duration timeToVote() {
    return lastCommit.dividedBy(2);
  }

  /**
   * Takes a commit for the block of its plan. A small bundle spends most of its time on round
   * trips, so it can only raise the pace, and half of the time that it has left counts as room.
   */
  void committed(long gas, Turn turn, Instant offeredAt, Instant now) {
    // A leader that was paused reads the decision late. If that counted, no block would seem to
    // leave enough time again, and so no later commit would correct it.
    var end = Collections.min(List.of(now, turn.dueAt()));
    lastTurn = Duration.between(turn.beganAt(), end);
    lastCommit = end.isAfter(offeredAt) ? Duration.between(offeredAt, end) : Duration.ZERO;
    var room = FIRST_GAS_A_SECOND / 2000 * Duration.between(now, turn.dueAt()).toMillis();
    var withRoom = Math.min(FIRST_GAS_A_SECOND, perSecond(gas + room, turn.time()));
    var least = Math.max(withRoom, turn.isFull() ? raisedUpTo(FIRST_GAS_A_SECOND) : gasASecond);
    gasASecond = Math.max(least, perSecond(gas, Duration.between(turn.beganAt(), now)));
  }

  /**
   * Takes a full bundle that has committed only for a later block, and so has wasted one. On the
   * slowest machines every bundle does that, so a quarter of the first pace stays.
   */
  void cameLate(long gas, Duration time) {
    var lower = Math.min(gasASecond, perSecond(gas, time)) * 7 / 8;
    gasASecond = Math.max(lower, raisedUpTo(FIRST_GAS_A_SECOND / 4));
  }

  /**
   * Returns the rate of gas raised by a sixteenth, up to {@code most}. On a slow machine even one
   * xT leaves no time, so a full bundle keeps trying a little more.
   */
  private long raisedUpTo(long most) {
    return Math.min(most, gasASecond * 17 / 16);
  }

  /**
   * Takes a bundle that was lost for its size, and halves the allowance for the time that it had.
   *
   * @param kept the allowance does not fall below this gas
   */
  void lost(long gas, long kept, Duration time) {
    var half = Math.min(gasASecond, perSecond(gas, time)) / 2;
    gasASecond = Math.max(100_000, Math.clamp(perSecond(kept, time), half, gasASecond));
  }

  private static long perSecond(long gas, Duration time) {
    return gas * 1000 / Math.max(10, time.toMillis());
  }
}
