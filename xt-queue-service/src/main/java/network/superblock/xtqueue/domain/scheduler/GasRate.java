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
final class GasRate {

  /** The initial gas rate, about twenty swaps per second. */
  private static final long INITIAL_RATE = 16_000_000;

  /** Below this gas rate, latency outweighs bundle size, so commits pull the rate back up. */
  private static final long RECOVERY_RATE = INITIAL_RATE / 4;

  /**
   * The base increase in gas per block after a commit, regardless of block time. The increase grows
   * with the time that the attempt had left, and is negative after a very late commit.
   */
  private static final long STEP = 500_000;

  private static final long STEP_PER_MILLISECOND = 2_000;

  private long gasPerSecond = INITIAL_RATE;
  private long gasPerBlock = Long.MAX_VALUE;
  private Duration lastAttempt = Duration.ZERO;

  /** Returns how much gas can be decided within this time and still fits in the blocks. */
  long allowance(Duration time) {
    // Leave headroom, since the next xTs may use slightly more gas than the last ones.
    return Math.min(gasPerSecond / 1000 * time.toMillis(), gasPerBlock / 8 * 7);
  }

  /** Records the last plan's estimate of the gas that fills the xTs' share of a block. */
  void planned(long fullBlockGas) {
    gasPerBlock = fullBlockGas;
  }

  /**
   * Returns the minimum time that an attempt needs before the voting deadline. An attempt in the
   * first third of a block always qualifies.
   */
  Duration minLeadTime(Duration blockTime) {
    // The verdict and the decision may arrive up to 200 ms after the voting deadline.
    return Duration.ofMillis(
        Math.clamp(lastAttempt.toMillis(), 300, blockTime.toMillis() * 2 / 3) - 200);
  }

  /** Raises the gas rate by one step, or to the rate that this attempt achieved if higher. */
  void grow(Attempt attempt, long gas, Duration blockTime, Instant now) {
    // Cap the duration: after a process pause, no block would ever seem to leave enough time.
    lastAttempt =
        Duration.between(attempt.beganAt(), Collections.min(List.of(now, attempt.dueAt())));

    var unused = Math.clamp(Duration.between(now, attempt.dueAt()).toMillis(), -1_000, 1_000);
    var needsMore = attempt.isFull() || (unused > 0 && gasPerSecond < INITIAL_RATE);
    var step = needsMore ? STEP + STEP_PER_MILLISECOND * unused : 0;
    var raised =
        Math.max(gasPerSecond + perSecond(step, blockTime), (gasPerSecond + RECOVERY_RATE) / 2);
    gasPerSecond = Math.max(raised, perSecond(gas, Duration.between(attempt.beganAt(), now)));
  }

  /** Lowers the gas rate below the rate that this attempt tried, by at most half. */
  void shrink(Attempt attempt, long gas) {
    var tried = Math.min(gasPerSecond, perSecond(gas, attempt.time()));
    gasPerSecond = Math.max(gasPerSecond / 2, tried * 7 / 10);
  }

  private static long perSecond(long gas, Duration time) {
    return gas * 1000 / Math.max(10, time.toMillis());
  }
}
