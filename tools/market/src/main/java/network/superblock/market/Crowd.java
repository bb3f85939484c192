package network.superblock.market;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The users of a market. Each waits for the end of one trade before it begins the next.
 *
 * @param users how many have each role
 * @param pause the mean time between a user's xTs; each pause is between none and twice as long
 */
public record Crowd(Map<TraderRole, Integer> users, Duration pause) {

  public static final Crowd NOBODY = new Crowd(Map.of(), Duration.ZERO);

  public Crowd {
    users = Collections.unmodifiableMap(new TreeMap<>(users));
  }

  /** Returns a crowd in which exactly this many users have the role. */
  public Crowd with(TraderRole role, int count) {
    var changed = new TreeMap<>(users);
    changed.put(role, count);
    return new Crowd(changed, pause);
  }

  /** Returns a crowd with one greedy user of each kind. */
  public Crowd withGreedyUsers() {
    return with(TraderRole.NONCE_THIEF, 1).with(TraderRole.ONE_BLOCK, 1);
  }

  public Crowd withPause(Duration mean) {
    return new Crowd(users, mean);
  }
}
