package network.superblock.libp2p.swarm;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * A host's connection limits.
 *
 * @param perDirection the maximum number of inbound connections, and of outbound ones
 * @param perPeer the maximum connections to one peer; two hosts may dial each other at once
 * @param redial the initial delay before redialling a static peer; doubles after each failure
 */
public record SwarmConfig(int perDirection, int perPeer, Duration redial) {

  /** The default connection limits, as in the gossip protocol's Rust implementation. */
  public static final SwarmConfig DEFAULT =
      new SwarmConfig(
          /* perDirection= */ 110, /* perPeer= */ 4, /* redial= */ Duration.ofSeconds(1));

  private static final Duration MAX_REDIAL_DELAY = Duration.ofMinutes(1);

  public SwarmConfig {
    if (redial.toMillis() < 1) {
      throw new IllegalArgumentException("redial must be 1 ms or more");
    }
  }

  /** Returns the redial back-off, with jitter so that two peers do not redial simultaneously. */
  long redialMillis(int failures, RandomGenerator random) {
    var wait = IntervalFunction.ofExponentialBackoff(redial, 2, MAX_REDIAL_DELAY).apply(failures);
    return wait - random.nextLong(wait / 2 + 1);
  }
}
