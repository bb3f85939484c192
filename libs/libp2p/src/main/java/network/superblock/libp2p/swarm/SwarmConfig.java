package network.superblock.libp2p.swarm;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Limits a host's connections.
 *
 * @param perDirection the most inbound connections, and the most outbound ones
 * @param perPeer the most connections to one peer; two hosts may dial each other at once
 * @param redial the first wait before a static peer is dialled again; failures double it
 */
public record SwarmConfig(int perDirection, int perPeer, Duration redial) {

  /** The Rust nodes of the network use these limits. */
  public static final SwarmConfig DEFAULT =
      new SwarmConfig(
          /* perDirection= */ 110, /* perPeer= */ 4, /* redial= */ Duration.ofSeconds(1));

  private static final Duration LONGEST_REDIAL = Duration.ofMinutes(1);

  public SwarmConfig {
    if (redial.toMillis() < 1) {
      throw new IllegalArgumentException("redial must be 1 ms or more");
    }
  }

  /** Adds jitter, so that two peers that lost each other do not collide again. */
  long redialMillis(int failures, RandomGenerator random) {
    var wait = IntervalFunction.ofExponentialBackoff(redial, 2, LONGEST_REDIAL).apply(failures);
    return wait - random.nextLong(wait / 2 + 1);
  }
}
