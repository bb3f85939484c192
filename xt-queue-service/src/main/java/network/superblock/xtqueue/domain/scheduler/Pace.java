package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Estimates how much gas per second a group of rollups can plan and decide, using additive increase
 * and multiplicative decrease (AIMD). Gas is the sum of all legs' gas limits, including the
 * draft's. See docs/policy/budgets.md, "The size of a bundle".
 */
final class Pace {

  /** The initial gas rate, about twenty swaps per second. */
  private static final long FIRST = 16_000_000;

  /** Below this gas rate, latency outweighs bundle size, so commits pull the rate back up. */
  private static final long LEAST = FIRST / 4;

  /**
   * The base increase in gas per block after a commit, regardless of block time. The increase grows
   * with the time that the attempt had left, and is negative after a very late commit.
   */
  private static final long STEP = 500_000;

  private static final long STEP_FOR_A_MILLISECOND = 2_000;

  private long gasASecond = FIRST;
  private long gasOfABlock = Long.MAX_VALUE;
  private Duration lastTurn = Duration.ZERO;

  /** Returns how much gas can be decided within this time and still fits in the blocks. */
  long allowance(Duration time) {
    // Leave headroom, since the next xTs may use slightly more gas than the last ones.
    return Math.min(gasASecond / 1000 * time.toMillis(), gasOfABlock / 8 * 7);
  }

  /** Records the last plan's estimate of the gas that fills the xTs' share of a block. */
  void planned(long gasOfAFullBlock) {
    gasOfABlock = gasOfAFullBlock;
  }

  /**
   * Returns the minimum time that an attempt needs before the voting deadline. An attempt in the
   * first third of a block always qualifies.
   */
  Duration leastTime(Duration blockTime) {
    // The verdict and the decision may arrive up to 200 ms after the voting deadline.
    return Duration.ofMillis(
        Math.clamp(lastTurn.toMillis(), 300, blockTime.toMillis() * 2 / 3) - 200);
  }

  /** Raises the gas rate by one step, or to the rate that this attempt achieved if higher. */
  void grow(Turn turn, long gas, Duration blockTime, Instant now) {
    // Cap the duration: after a process pause, no block would ever seem to leave enough time.
    lastTurn = Duration.between(turn.beganAt(), Collections.min(List.of(now, turn.dueAt())));

    var unused = Math.clamp(Duration.between(now, turn.dueAt()).toMillis(), -1_000, 1_000);
    var needsMore = turn.isFull() || (unused > 0 && gasASecond < FIRST);
    var step = needsMore ? STEP + STEP_FOR_A_MILLISECOND * unused : 0;
    var raised = Math.max(gasASecond + perSecond(step, blockTime), (gasASecond + LEAST) / 2);
    gasASecond = Math.max(raised, perSecond(gas, Duration.between(turn.beganAt(), now)));
  }

  /** Lowers the gas rate below the rate that this attempt tried, by at most half. */
  void shrink(Turn turn, long gas) {
    var tried = Math.min(gasASecond, perSecond(gas, turn.time()));
    gasASecond = Math.max(gasASecond / 2, tried * 7 / 10);
  }

  private static long perSecond(long gas, Duration time) {
    return gas * 1000 / Math.max(10, time.toMillis());
  }
}
