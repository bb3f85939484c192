package network.superblock.xtqueue.domain.scheduler;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import network.superblock.protocol.message.Bundle;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;

/**
 * The xTs selected for one bundle, in order. See docs/policy/order.md, "Bundles".
 *
 * @param isFull whether an xT was left out because of the bundle's gas budget
 */
record Batch(List<PendingXt> xts, boolean isFull) {

  /** Each lane leaves one in this many parts of the remaining gas to the lanes after it. */
  private static final int PARTS = 4;

  /**
   * Selects a bundle's xTs lane by lane, and at least one from each lane. An xT cannot affect those
   * before it, so the bundle has the order of the lanes.
   *
   * @param ready the xTs to choose from, by rank
   * @param budget the maximum sum of gas limits
   */
  static Batch of(List<PendingXt> ready, Penalties penalties, long budget, Instant now) {
    var lanes = ready.stream().collect(groupingBy(PendingXt::lane, TreeMap::new, toList()));
    var chosen = new LinkedHashSet<PendingXt>();
    var isFull = false;
    while (!lanes.isEmpty()) {
      var lane = lanes.pollFirstEntry().getValue();
      var isLowPriority = lane.stream().anyMatch(PendingXt::isLowPriority);
      var line = new ArrayList<>(isLowPriority ? PendingXt.byCaller(lane) : lane);
      line.sort(
          Comparator.comparing(xt -> !xt.predecessors.isEmpty() || penalties.isOftenLate(xt, now)));
      var later = lanes.values().stream().mapToLong(Batch::gasOf).sum();
      isFull |= take(line, budget - Math.min((budget - gasOf(chosen)) / PARTS, later), chosen);
    }
    var order =
        Comparator.comparingInt(PendingXt::lane)
            .thenComparingInt(PendingXt::penaltyLevel)
            .thenComparingLong(
                xt -> xt.predecessors.isEmpty() ? penalties.timesAhead(xt) : Long.MAX_VALUE);
    return new Batch(chosen.stream().sorted(order).toList(), isFull);
  }

  /** Adds one xT of a lane, and further ones while they fit. Returns whether one did not fit. */
  private static boolean take(List<PendingXt> lane, long budget, Set<PendingXt> chosen) {
    var before = chosen.size();
    for (var xt : lane) {
      if (!chosen.containsAll(xt.predecessors)) {
        continue;
      }
      var fits = chosen.size() == before || gasOf(chosen) + xt.gas <= budget;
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
    return xts.stream().map(PendingXt::candidate).toList();
  }
}
