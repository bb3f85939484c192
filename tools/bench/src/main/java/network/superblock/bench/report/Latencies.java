package network.superblock.bench.report;

import java.util.Arrays;

/** Collects durations and computes their percentiles. Thread-safe. */
public final class Latencies {

  private static final double MILLI = 1e6;

  private long[] nanos = new long[1024];
  private int count;

  public synchronized void add(long elapsedNanos) {
    if (count == nanos.length) {
      nanos = Arrays.copyOf(nanos, 2 * count);
    }
    nanos[count++] = elapsedNanos;
  }

  /**
   * Returns the given percentile of the recorded latencies, in milliseconds.
   *
   * @throws IllegalStateException if there are no samples
   */
  public synchronized double percentile(double percent) {
    if (count == 0) {
      throw new IllegalStateException("nothing was measured");
    }
    var sorted = Arrays.copyOf(nanos, count);
    Arrays.sort(sorted);
    var rank = (int) Math.ceil(percent / 100 * count);
    return sorted[Math.max(0, rank - 1)] / MILLI;
  }

  public double median() {
    return percentile(50);
  }
}
