package network.superblock.market;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A closed-loop population of simulated users: each finishes one trade before starting the next.
 *
 * @param users the number of users per role
 * @param pause the mean delay between a user's xTs; uniform between zero and twice this value
 */
public record Crowd(Map<TraderRole, Integer> users, Duration pause) {

  public static final Crowd NOBODY = new Crowd(Map.of(), Duration.ZERO);

  public Crowd {
    users = Collections.unmodifiableMap(new TreeMap<>(users));
  }

  /** Returns a copy of this simulated population with {@code count} users of the given role. */
  public Crowd with(TraderRole role, int count) {
    var changed = new TreeMap<>(users);
    changed.put(role, count);
    return new Crowd(changed, pause);
  }

  /** Returns a copy of this simulated population with one of each attacker on xT atomicity. */
  public Crowd withGreedyUsers() {
    return with(TraderRole.NONCE_THIEF, 1).with(TraderRole.ONE_BLOCK, 1);
  }

  public Crowd withPause(Duration mean) {
    return new Crowd(users, mean);
  }
}
