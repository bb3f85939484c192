package network.superblock.market;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the funded users of one role who can arrive next. The oldest come first, so a calm market
 * has regular users with credit, and a rush brings new wallets. Safe for many threads.
 */
final class IdleUsers {

  /** By then the user's last swap is in its blocks. */
  private static final Duration REST = Duration.ofSeconds(4);

  private final Map<Trader, Instant> idleFrom = new LinkedHashMap<>();

  synchronized void add(Trader user) {
    idleFrom.put(user, Instant.MIN);
  }

  synchronized Optional<Trader> take() {
    var now = Instant.now();
    var user =
        idleFrom.entrySet().stream()
            .filter(it -> it.getValue().isBefore(now))
            .map(Map.Entry::getKey)
            .findFirst();
    user.ifPresent(it -> idleFrom.put(it, Instant.MAX));
    return user;
  }

  synchronized void giveBack(Trader user) {
    idleFrom.put(user, Instant.now().plus(REST));
  }
}
