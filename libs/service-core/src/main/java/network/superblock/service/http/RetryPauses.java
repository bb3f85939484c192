package network.superblock.service.http;

import java.time.Duration;

/**
 * Tells refused users when to come back. A refusal costs processor time too, so a crowd must not
 * return at once: each user gets the next free moment. Safe for many threads.
 */
final class RetryPauses {
  private static final long APART = Duration.ofMillis(333).toNanos();
  private static final long LONGEST = Duration.ofSeconds(20).toNanos();

  private long lastReturn;

  RetryPauses(long nanoTime) {
    this.lastReturn = nanoTime;
  }

  /** Returns the next user's pause, from 1 to 20 s. */
  synchronized long nextSeconds(long nanoTime) {
    var pause = Math.clamp(lastReturn - nanoTime + APART, APART, LONGEST);
    lastReturn = nanoTime + pause;
    return Math.ceilDiv(pause, Duration.ofSeconds(1).toNanos());
  }
}
