package network.superblock.bench;

import java.time.Duration;

/**
 * How long benchmarks measure.
 *
 * @param part of the full run, 1 for all of it
 */
public record RunFraction(double part) {

  public static final RunFraction FULL = new RunFraction(1);
  public static final RunFraction SHORT = new RunFraction(0.3);

  public RunFraction {
    if (!(part > 0) || part > 1) {
      throw new IllegalArgumentException("no part of a run: " + part);
    }
  }

  /** Returns this part of {@code full}, at least one. */
  public int of(int full) {
    return Math.max(1, (int) Math.round(part * full));
  }

  public Duration of(Duration full) {
    return Duration.ofMillis(Math.max(1, Math.round(part * full.toMillis())));
  }
}
