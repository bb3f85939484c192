package network.superblock.slot.domain.leadership;

import java.time.Duration;

/**
 * The settings of the leader election.
 *
 * @param replica this replica's name, unique in the network
 * @param heartbeat the maximum interval between a leader's writes
 * @param leaderTimeout how long a leader may be unresponsive before another replica claims
 *     leadership
 */
public record LeadershipRules(String replica, Duration heartbeat, Duration leaderTimeout) {

  public LeadershipRules {
    if (replica.isBlank()) {
      throw new IllegalArgumentException("a replica needs a name");
    }
    if (!heartbeat.isPositive()) {
      throw new IllegalArgumentException("heartbeat must be positive");
    }
    if (heartbeat.multipliedBy(2).compareTo(leaderTimeout) > 0) {
      throw new IllegalArgumentException("the leader timeout must be at least two heartbeats");
    }
  }
}
