package network.superblock.embedded;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition by polling it. */
public final class Polling {

  private static final long FIRST_PAUSE = Duration.ofMillis(10).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofMillis(400).toNanos();

  private Polling() {}

  /**
   * Polls until the condition is true, the timeout expires or the thread is interrupted. The
   * interval grows by an eighth each time, up to 400 ms.
   *
   * @return the condition's last value
   */
  public static boolean until(Duration limit, BooleanSupplier condition) {
    var deadline = System.nanoTime() + limit.toNanos();
    var pause = FIRST_PAUSE;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
        return condition.getAsBoolean();
      }
      LockSupport.parkNanos(pause);
      pause = Math.min(pause + pause / 8, LONGEST_PAUSE);
    }
    return true;
  }
}
