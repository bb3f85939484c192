package network.superblock.market;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A pool of funded, idle users of one role. It hands out the earliest added user first, so new
 * wallets without reputation are used only under high load. Thread-safe.
 */
final class IdleUsers {

  /** How long a simulated user rests between swaps, so that its last swap is in a block. */
  private static final Duration COOLDOWN = Duration.ofSeconds(4);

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

  synchronized void release(Trader user) {
    idleFrom.put(user, Instant.now().plus(COOLDOWN));
  }
}
