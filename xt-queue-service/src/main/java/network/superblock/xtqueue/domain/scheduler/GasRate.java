package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Estimates how much gas per second a group of rollups can plan and decide, using additive increase
 * and multiplicative decrease (AIMD). Gas is the sum of all legs' gas limits, including the
 * draft's. See docs/policy/budgets.md, "The size of a bundle".
 */
final class GasRate {

  /** The initial estimate of xT throughput in gas per second: about twenty swaps. */
  private static final long INITIAL_RATE = 16_000_000;

  /**
   * If the estimated gas throughput is below this value, each commit closes at least half the gap.
   * Bundles sized for so low a rate are late because of fixed latency, not because of their size.
   */
  private static final long RECOVERY_RATE = INITIAL_RATE / 4;

  /**
   * The base amount by which a bundle's gas budget per block grows after a commit. An early commit
   * adds more, and a very late commit shrinks the budget instead.
   */
  private static final long STEP = 250_000;

  private static final long STEP_PER_MILLISECOND = 2_000;

  /**
   * The most that a decision counts as late, in milliseconds. A vote that misses its block is
   * repeated a whole block later, even if only network jitter made it miss.
   */
  private static final long MAX_LATENESS = 600;

  /** A block that is made within this time after its timestamp does not count as late. */
  private static final Duration USUAL_DELAY = Duration.ofMillis(100);

  private long gasPerSecond = INITIAL_RATE;
  private long gasPerBlock = Long.MAX_VALUE;
  private Duration lastAttempt = Duration.ZERO;

  /** Whether a bundle has committed since the rate was last lowered. */
  private boolean hasGrown;

  /** The last committed attempt, until its block has been made. */
  private Optional<Attempt> awaitingBlock = Optional.empty();

  /** How long after its block's due time the last commit arrived, or zero if it was on time. */
  private Duration decisionDelay = Duration.ZERO;

  /** How late the last block with committed xTs was made, beyond its wait for the decision. */
  private Duration blockDelay = Duration.ZERO;

  /** Returns a bundle's gas budget: what can be voted on in this time and fits in the blocks. */
  long allowance(Duration time) {
    // Leave headroom in the block, as the next xTs may use more gas than the last ones.
    return Math.min(gasPerSecond / 1000 * time.toMillis(), gasPerBlock / 8 * 7);
  }

  /** Caps the size of future bundles, given an estimate of the xT gas that fits in one block. */
  void planned(long fullBlockGas) {
    gasPerBlock = fullBlockGas;
  }

  /**
   * Returns how long before the voting deadline the planning of a bundle must start. Starting in
   * the first third of the block time is always early enough.
   */
  Duration minLeadTime(Duration blockTime) {
    // The verdict and the decision may arrive up to 200 ms after the voting deadline.
    return Duration.ofMillis(
        Math.clamp(lastAttempt.toMillis(), 300, blockTime.toMillis() * 2 / 3) - 200);
  }

  /**
   * After a commit, raises the estimate of the gas per second that the rollups can vote on: by one
   * increment, or to the rate that the bundle achieved if that is higher.
   */
  void grow(Attempt attempt, long gas, Duration blockTime, Instant now) {
    // Cap the bundle's measured duration at its block's deadline. The scheduler expects the next
    // bundle to take as long, so after a process pause no block would ever seem to have time for
    // one.
    lastAttempt =
        Duration.between(attempt.beganAt(), Collections.min(List.of(now, attempt.dueAt())));

    hasGrown = true;
    awaitingBlock = Optional.of(attempt);
    var unused =
        Math.clamp(Duration.between(now, attempt.dueAt()).toMillis(), -MAX_LATENESS, 1_000);
    decisionDelay = Duration.ofMillis(Math.max(0, -unused));
    var needsMore = attempt.isFull() || (unused > 0 && gasPerSecond < INITIAL_RATE);
    var step = needsMore ? STEP + STEP_PER_MILLISECOND * unused : 0;
    // A decision after the block's due time shows that the bundle was not too small.
    var recovered = unused > 0 ? RECOVERY_RATE : RECOVERY_RATE * 3 / 4;
    var raised =
        Math.max(gasPerSecond + perSecond(step, blockTime), (gasPerSecond + recovered) / 2);
    var cycle = Duration.between(attempt.beganAt(), now).plus(blockDelay);
    gasPerSecond = Math.max(raised, perSecond(gas, cycle));
  }

  /**
   * Learns from the block of the last commit, which executes the bundle again. If that block was
   * late, lowers the estimate in proportion, by at most half. The time that the block waited for a
   * late decision is excluded, because {@link #grow} counts it if the bundle was full.
   */
  void blockMade(Duration delay) {
    awaitingBlock.ifPresent(attempt -> {
      var time = attempt.time().toMillis();
      var excess = delay.minus(USUAL_DELAY).minus(decisionDelay);
      blockDelay = Duration.ofMillis(Math.clamp(excess.toMillis(), 0, time));
      gasPerSecond = gasPerSecond * time / (time + blockDelay.toMillis());
    });
    awaitingBlock = Optional.empty();
  }

  /**
   * Lowers the gas-per-second estimate below what a late bundle needed, by at most half.
   *
   * @return whether the estimate itself is to blame: the bundle kept to its budget, and followed a
   *     commit. The estimate grows until a bundle is too large, so this happens regularly in an
   *     honest rush, but never twice in a row
   */
  boolean shrink(Attempt attempt, long gas) {
    var wasTooLarge = hasGrown && gas <= allowance(attempt.time());
    var tried = Math.min(gasPerSecond, perSecond(gas, attempt.time()));
    gasPerSecond = Math.max(gasPerSecond / 2, tried * 7 / 10);
    hasGrown = false;
    return wasTooLarge;
  }

  private static long perSecond(long gas, Duration time) {
    return gas * 1000 / Math.max(10, time.toMillis());
  }
}
