package network.superblock.bench;

import java.time.Duration;

/**
 * The factor by which benchmark runs are shortened.
 *
 * @param part the fraction of a full run, at most 1
 */
public record RunFraction(double part) {

  public static final RunFraction FULL = new RunFraction(1);
  public static final RunFraction SHORT = new RunFraction(0.3);

  public RunFraction {
    if (!(part > 0) || part > 1) {
      throw new IllegalArgumentException("the run fraction must be in (0, 1]: " + part);
    }
  }

  /** Scales a full benchmark run's count down for a shortened run, to no less than 1. */
  public int of(int full) {
    return Math.max(1, (int) Math.round(part * full));
  }

  public Duration of(Duration full) {
    return Duration.ofMillis(Math.max(1, Math.round(part * full.toMillis())));
  }
}
