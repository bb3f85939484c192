package network.superblock.service.lifecycle;

import java.time.Duration;

/** Stops the threads that services run in the background. */
public final class Threads {

  private static final Duration BETWEEN_INTERRUPTS = Duration.ofSeconds(5);

  private Threads() {}

  /**
   * Interrupts a started thread and waits for its end. The interrupt is repeated, because a library
   * may clear it, and the service would then never stop. Returns early if the caller is
   * interrupted.
   */
  public static void stop(Thread thread) {
    try {
      do {
        thread.interrupt();
      } while (!thread.join(BETWEEN_INTERRUPTS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
