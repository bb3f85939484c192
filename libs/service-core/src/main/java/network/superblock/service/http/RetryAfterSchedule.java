package network.superblock.service.http;

import java.time.Duration;

/**
 * Staggers Retry-After values, so that rejected clients do not all retry at once: even a rejection
 * costs CPU time. Thread-safe.
 */
final class RetryAfterSchedule {
  private static final long SPACING = Duration.ofMillis(333).toNanos();
  private static final long LONGEST = Duration.ofSeconds(20).toNanos();

  private long lastReturn;

  RetryAfterSchedule(long nanoTime) {
    this.lastReturn = nanoTime;
  }

  /** Returns the Retry-After value for the next rejected request, from 1 to 20 s. */
  synchronized long nextSeconds(long nanoTime) {
    var pause = Math.clamp(lastReturn - nanoTime + SPACING, SPACING, LONGEST);
    lastReturn = nanoTime + pause;
    return Math.ceilDiv(pause, Duration.ofSeconds(1).toNanos());
  }
}
