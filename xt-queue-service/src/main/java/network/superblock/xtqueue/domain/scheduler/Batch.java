package network.superblock.xtqueue.domain.scheduler;

import static java.util.stream.Collectors.toSet;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import network.superblock.protocol.message.Bundle;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;

/**
 * The xTs selected for one bundle, in order. See docs/policy/order.md, "Bundles".
 *
 * @param isFull whether an xT was left out because of the bundle's gas budget
 */
record Batch(List<PendingXt> xts, boolean isFull) {

  /**
   * A bundle's gas budget divided by this number is the most that is reserved for low-priority xTs.
   */
  private static final int LOW_PRIORITY_DIVISOR = 4;

  /**
   * Selects a bundle's xTs: by rank those whose signers have reputation, then the others
   * round-robin by submitter. Each class gets at least one xT. Throttled xTs go last, where they
   * cannot affect the others.
   *
   * @param ready the xTs to choose from, by rank
   * @param allowance the maximum sum of gas limits
   */
  static Batch of(List<PendingXt> ready, Penalties penalties, long allowance, Instant now) {
    // An xT gets only the bundle's leftover gas if it follows another waiting xT of its signer, or
    // if its submitter's xTs were often in bundles that ran out of time.
    Predicate<PendingXt> yields =
        xt -> !xt.predecessors.isEmpty() || penalties.isOftenLate(xt, now);
    var chosen = new LinkedHashSet<PendingXt>();
    var isFull = false;
    for (var part : List.of(yields.negate(), yields)) {
      var covered = ready.stream().filter(part.and(xt -> !xt.isLowPriority())).toList();
      var lowPriority =
          PendingXt.byCaller(ready.stream().filter(part.and(PendingXt::isLowPriority)).toList());
      var least = chosen.isEmpty() ? 1 : 0;
      isFull |=
          take(
              covered,
              least,
              allowance - Math.min(allowance / LOW_PRIORITY_DIVISOR, gasOf(lowPriority)),
              chosen);
      isFull |= take(lowPriority, least, allowance, chosen);
    }
    var order =
        Comparator.<PendingXt>comparingInt(xt -> xt.penaltyLevel)
            .thenComparing(yields.or(PendingXt::isLowPriority)::test)
            .thenComparingLong(xt -> yields.test(xt) ? Long.MAX_VALUE : penalties.timesAhead(xt));
    return new Batch(chosen.stream().sorted(order).toList(), isFull);
  }

  private static boolean take(
      List<PendingXt> xts, int least, long allowance, Set<PendingXt> chosen) {
    var enough = chosen.size() + least;
    for (var xt : xts) {
      if (!chosen.containsAll(xt.predecessors)) {
        continue;
      }
      var fits = chosen.size() < enough || gasOf(chosen) + xt.gas <= allowance;
      if (!fits || chosen.size() == Bundle.MAX_SIZE) {
        return true;
      }
      chosen.add(xt);
    }
    return false;
  }

  static long gasOf(Collection<PendingXt> xts) {
    return xts.stream().mapToLong(xt -> xt.gas).sum();
  }

  List<BundlePlanner.Candidate> candidates() {
    return xts.stream()
        .map(xt ->
            new BundlePlanner.Candidate(
                xt.id,
                xt.request(),
                xt.predecessors.stream().map(before -> before.id).collect(toSet()),
                xt.seeds,
                xt.soloState == PendingXt.SoloState.PASSED,
                xt.isLowPriority()))
        .toList();
  }
}
