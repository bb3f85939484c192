package network.superblock.xtqueue.simulation;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.superblock.ethereum.ChainId;
import org.springframework.stereotype.Component;

/**
 * Makes users' rounds wait while the queue's leader needs a planning node for the first bundle of a
 * block. That bundle is lost if it is late, but a simulation is only slower. Safe for many threads.
 * See docs/spec/queue.md, "Screening".
 */
@Component
public final class PlansFirst {

  /** A leader that is stuck must not stop the simulations. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  private final Duration longestWait;
  private Set<ChainId> needed = Set.of();

  PlansFirst() {
    this(LONGEST_WAIT);
  }

  PlansFirst(Duration longestWait) {
    this.longestWait = longestWait;
  }

  /** Names the rollups whose planning nodes the leader needs from now on. */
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
