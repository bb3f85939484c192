package network.superblock.xtqueue.simulation;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.superblock.ethereum.ChainId;
import org.springframework.stereotype.Component;

/**
 * Delays users' simulations while the queue needs the same execution client to plan a block's first
 * bundle. A late bundle fails, whereas a delayed simulation is only slower. Thread-safe. See
 * docs/spec/queue.md, "Solo simulation".
 */
@Component
public final class PlanningPriority {

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  private final Duration longestWait;
  private Set<ChainId> needed = Set.of();

  PlanningPriority() {
    this(LONGEST_WAIT);
  }

  PlanningPriority(Duration longestWait) {
    this.longestWait = longestWait;
  }

  /** Sets the rollups that bundle planning needs now. Users' simulations on them will wait. */
  public synchronized void need(Set<ChainId> chains) {
    if (!chains.equals(needed)) {
      needed = Set.copyOf(chains);
      notifyAll();
    }
  }

  synchronized void await(ChainId chain) throws InterruptedException {
    var end = System.nanoTime() + longestWait.toNanos();
    for (var left = longestWait.toNanos();
        left > 0 && needed.contains(chain);
        left = end - System.nanoTime()) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
  }
}
