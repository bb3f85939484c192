package network.superblock.relayer.domain.escrow;

import static java.util.Comparator.comparingInt;
import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.superblock.ethereum.Address;

/** The orders that are due. Their users take turns, however many orders each of them has. */
final class Turns {

  /** Among one user's orders, those with the fewest attempts go first, and then the most urgent. */
  private static final Comparator<EscrowedOrder> WITHIN_USER =
      comparingInt(Turns::attemptsOf)
          .thenComparing(Turns::urgencyOf)
          .thenComparing(it -> it.id().toString());

  /** The user whose turn is next comes first. */
  private final SequencedMap<Address, NavigableSet<EscrowedOrder>> byUser = new LinkedHashMap<>();

  static int attemptsOf(EscrowedOrder order) {
    return order.state() instanceof EscrowedOrder.Filling it ? it.attempts() : 0;
  }

  /** A refund that was refused goes behind the user's other ones. */
  private static Instant urgencyOf(EscrowedOrder order) {
    return order.state() instanceof EscrowedOrder.Refunding it
        ? it.dueAt()
        : order.deposit().fillDeadline();
  }

  void add(EscrowedOrder order) {
    byUser.computeIfAbsent(order.user(), _ -> new TreeSet<>(WITHIN_USER)).add(order);
  }

  void remove(EscrowedOrder order) {
    var own = byUser.get(order.user());
    if (own != null && own.remove(order) && own.isEmpty()) {
      byUser.remove(order.user());
    }
  }

  boolean isEmpty() {
    return byUser.isEmpty();
  }

  /** Returns whether the only due order of any user matches. */
  boolean anyOnlyOrder(Predicate<EscrowedOrder> matches) {
    return byUser.values().stream()
        .anyMatch(own -> own.size() == 1 && matches.test(own.getFirst()));
  }

  /** Takes the next order of the first user who may go, and sends that user to the back. */
  Optional<EscrowedOrder> take(Predicate<EscrowedOrder> mayGo) {
    var next = byUser.values().stream().map(NavigableSet::getFirst).filter(mayGo).findFirst();
    next.ifPresent(order -> {
      byUser.putLast(order.user(), requireNonNull(byUser.get(order.user())));
      remove(order);
    });
    return next;
  }
}
