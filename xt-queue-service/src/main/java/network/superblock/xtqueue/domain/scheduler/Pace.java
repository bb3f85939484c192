package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Finds how much gas a group of rollups gets from the start of a plan to its decision in a second,
 * by additive increase and multiplicative decrease (AIMD). Gas means the gas limits of all legs,
 * the draft's too. See docs/policy/budgets.md, "The size of a bundle".
 */
final class Pace {

  /** This is about twenty swaps a second. */
  private static final long FIRST = 16_000_000;

  /** Below this, round trips make a turn late and not its size, so each commit leads back here. */
  private static final long LEAST = FIRST / 4;

  /**
   * A step is the gas that a commit adds to a block, however long that block is. It grows with the
   * time that a turn has left, and is negative after a very late commit.
   */
  private static final long STEP = 500_000;

  private static final long STEP_FOR_A_MILLISECOND = 2_000;

  private long gasASecond = FIRST;
  private long gasOfABlock = Long.MAX_VALUE;
  private Duration lastTurn = Duration.ZERO;

  /** Returns the gas that would be decided within this time, and has room in the blocks. */
  long allowance(Duration time) {
    // The next xTs may be a little heavier than the last.
    return Math.min(gasASecond / 1000 * time.toMillis(), gasOfABlock / 8 * 7);
  }

  /** Takes the gas that would fill the xTs' share of a block, judging by the last plan. */
  void planned(long gasOfAFullBlock) {
    gasOfABlock = gasOfAFullBlock;
  }

  /**
   * Returns how long before the last moment for votes a turn must begin to have a chance. A block's
   * first third always has one.
   */
  Duration leastTime(Duration blockTime) {
    // The verdict and the decision may come in the 200 ms after that moment.
    return Duration.ofMillis(
        Math.clamp(lastTurn.toMillis(), 300, blockTime.toMillis() * 2 / 3) - 200);
  }

  /** Adds a step, or jumps to the pace that this turn has shown. */
  void grow(Turn turn, long gas, Duration blockTime, Instant now) {
    // A leader that was paused reads the decision late. If that counted, no block would seem to
    // leave enough time again.
    lastTurn = Duration.between(turn.beganAt(), Collections.min(List.of(now, turn.dueAt())));

    var unused = Math.clamp(Duration.between(now, turn.dueAt()).toMillis(), -1_000, 1_000);
    var needsMore = turn.isFull() || (unused > 0 && gasASecond < FIRST);
    var step = needsMore ? STEP + STEP_FOR_A_MILLISECOND * unused : 0;
    var raised = Math.max(gasASecond + perSecond(step, blockTime), (gasASecond + LEAST) / 2);
    gasASecond = Math.max(raised, perSecond(gas, Duration.between(turn.beganAt(), now)));
  }

  /** Falls below the pace that this turn has tried, but by half at most. */
  void shrink(Turn turn, long gas) {
    var tried = Math.min(gasASecond, perSecond(gas, turn.time()));
    gasASecond = Math.max(gasASecond / 2, tried * 7 / 10);
  }

  private static long perSecond(long gas, Duration time) {
    return gas * 1000 / Math.max(10, time.toMillis());
  }
}
