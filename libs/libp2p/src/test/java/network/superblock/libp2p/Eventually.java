package network.superblock.libp2p;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for what happens on other threads. */
public final class Eventually {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(5);

  private Eventually() {}

  /** Returns as soon as the condition holds, and fails when it does not in time. */
  public static void eventually(String what, BooleanSupplier condition) {
    await(what)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(PAUSE)
        .atMost(TIMEOUT)
        .until(condition::getAsBoolean);
  }
}
