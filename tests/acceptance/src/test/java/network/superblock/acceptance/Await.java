package network.superblock.acceptance;

import static org.awaitility.Awaitility.await;
import static org.awaitility.pollinterval.IterativePollInterval.iterative;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.awaitility.core.ConditionFactory;

/** Sets Awaitility up for a network that runs in the test's own JVM. */
public final class Await {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(400);

  private Await() {}

  /** Checks at once and then less and less often. Failures of other threads do not count. */
  public static ConditionFactory within(Duration limit) {
    return await()
        .atMost(limit)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(iterative(Await::longer, FIRST_PAUSE));
  }

  private static Duration longer(Duration pause) {
    var longer = pause.isZero() ? FIRST_PAUSE : pause.plus(pause.dividedBy(4));
    return Collections.min(List.of(longer, LONGEST_PAUSE));
  }
}
