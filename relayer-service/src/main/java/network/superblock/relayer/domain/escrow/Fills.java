package network.superblock.relayer.domain.escrow;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.terms.Setback;

/** Decides which of a rollup's due orders gets the next attempt. */
final class Fills {

  /**
   * The most attempts that run at a time. Only half of them may be retries, so that slow orders
   * which keep failing do not delay new ones. One user gets half of either number.
   */
  private static final int CONCURRENCY = 4;

  /** How long no attempt starts after a refusal that any user would have got. */
  private static final Duration PAUSE = Duration.ofMillis(250);

  /** The orders of one block should all have had their first attempt when the next block comes. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

  final Turns due = new Turns();
  private final Map<Hash32, EscrowedOrder> running = new HashMap<>();

  /** The user of each order that has an xT under way. */
  private final Map<Hash32, Address> relaying = new HashMap<>();

  /** When the users who were refused may go on, soonest first. */
  private final SequencedMap<Address, Instant> pausedUsers = new LinkedHashMap<>();

  private Instant pausedUntil = Instant.MIN;

  /** Takes the next order, if an attempt may start now. */
  Optional<EscrowedOrder> next(Instant now) {
    while (!pausedUsers.isEmpty() && !now.isBefore(pausedUsers.firstEntry().getValue())) {
      pausedUsers.pollFirstEntry();
    }
    if (now.isBefore(pausedUntil) || running.size() >= CONCURRENCY) {
      return Optional.empty();
    }
    var next = due.take(this::mayStart);
    next.ifPresent(order -> running.put(order.id(), order));
    return next;
  }

  private boolean mayStart(EscrowedOrder order) {
    var isRetry = Turns.attemptsOf(order) > 0;
    var limit = isRetry ? CONCURRENCY / 2 : CONCURRENCY;
    var rivals =
        running.values().stream().filter(it -> !isRetry || Turns.attemptsOf(it) > 0).toList();
    return !pausedUsers.containsKey(order.user())
        && rivals.size() < limit
        && countOf(order.user(), rivals) < limit / 2
        && countOf(order.user(), running.values()) < CONCURRENCY / 2;
  }

  private static long countOf(Address user, Collection<EscrowedOrder> orders) {
    return orders.stream().filter(it -> it.user().equals(user)).count();
  }

  /**
   * Returns whether a new user's order would have to wait. Orders that keep failing, and the many
   * orders of one user, do not count, because they delay only themselves.
   */
  boolean isBehind(Instant now) {
    var since = now.minus(LONGEST_WAIT);
    return (pausedUntil.isAfter(since) && !due.isEmpty())
        || due.anyOnlyOrder(it ->
            it.state() instanceof EscrowedOrder.Filling(var dueAt, _)
                && dueAt.isBefore(since)
                && it.setback().equals(Setback.NONE));
  }

  /** Ends an order's attempt. Returns false if it had none. */
  boolean end(Hash32 id) {
    return running.remove(id) != null;
  }

  /** Slows down after the queue or the pool of keys has had no capacity for a user's order. */
  void refused(Address user, Instant now) {
    pausedUsers.putLast(user, now.plus(EscrowLifecycle.SHORTEST_PAUSE));
    // Both refuse their heaviest callers first, so only a refused newcomer says that they are full.
    if (!relaying.containsValue(user)) {
      pausedUntil = now.plus(PAUSE);
    }
  }

  /** Records whether an order has an xT under way. */
  void relaying(Hash32 id, Address user, boolean isUnderWay) {
    if (isUnderWay) {
      relaying.put(id, user);
    } else if (relaying.remove(id) != null) {
      pausedUsers.remove(user);
    }
  }

  boolean isRunning(Hash32 id) {
    return running.containsKey(id);
  }

  boolean isBusy(Hash32 id) {
    return isRunning(id) || relaying.containsKey(id);
  }
}
