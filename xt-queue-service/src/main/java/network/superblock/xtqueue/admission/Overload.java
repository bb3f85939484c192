package network.superblock.xtqueue.admission;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.superblock.ethereum.ChainId;
import network.superblock.xtqueue.domain.scheduler.Backlog;

/**
 * A snapshot of which groups of rollups have too many waiting xTs. See docs/policy/order.md,
 * "Overload".
 *
 * @param rollups all rollups of the current slot, overloaded or not
 */
public record Overload(Instant at, Set<ChainId> rollups, List<Backlog> backlogs) {

  public static final Overload NONE = new Overload(Instant.EPOCH, Set.of(), List.of());

  public static final String DETAIL =
      "Too many xTs are queued for these rollups, so the request was rejected. Back off and retry";

  /** Returns the backlog of exactly this set of rollups, if it is overloaded. */
  public Optional<Backlog> backlogOf(Set<ChainId> chains) {
    return backlogs.stream().filter(it -> it.chains().equals(chains)).findFirst();
  }

  /** Returns whether every pair that this rollup can form has a backlog that is full. */
  public boolean isEveryPairFull(ChainId chain, Predicate<Backlog> isFull) {
    var partners = rollups.stream().filter(it -> !it.equals(chain)).toList();
    return !partners.isEmpty()
        && partners.stream()
            .allMatch(partner -> backlogOf(Set.of(chain, partner)).filter(isFull).isPresent());
  }
}
