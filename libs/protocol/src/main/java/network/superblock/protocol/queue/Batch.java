package network.superblock.protocol.queue;

import static java.util.stream.Collectors.toSet;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.planning.BundlePlanner;

/**
 * The xTs that one plan tries, in order. See docs/policy/order.md, "Bundles".
 *
 * @param isFull whether the allowance has kept an xT out
 */
record Batch(List<PendingXt> xts, boolean isFull) {

  /** The covered xTs leave this part of the allowance to a tail that waits. */
  private static final int TAIL_PART = 4;

  /**
   * Takes the covered xTs by rank, and then the tail by caller. Both get at least one xT. Suspects
   * stand last, where they can change nothing for the others.
   *
   * @param ready the group's xTs that a plan may take, by rank
   * @param allowance the most gas, counted in gas limits
   */
  static Batch of(List<PendingXt> ready, long allowance) {
    var covered = ready.stream().filter(xt -> !xt.isTail()).toList();
    var tail = PendingXt.byCaller(ready.stream().filter(PendingXt::isTail).toList());
    var chosen = new LinkedHashSet<PendingXt>();
    var isFull = take(covered, allowance - Math.min(allowance / TAIL_PART, gasOf(tail)), chosen);
    isFull |= take(tail, allowance - gasOf(chosen), chosen);
    return new Batch(
        chosen.stream().sorted(Comparator.comparing(xt -> xt.suspicion)).toList(), isFull);
  }

  private static boolean take(List<PendingXt> xts, long allowance, Set<PendingXt> chosen) {
    var gas = 0L;
    var before = chosen.size();
    for (var xt : xts) {
      if (!chosen.containsAll(xt.after)) {
        continue;
      }
      gas += xt.gas;
      if ((gas > allowance && chosen.size() > before) || chosen.size() == Bundle.MAX_SIZE) {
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
                xt.after.stream().map(before -> before.id).collect(toSet()),
                xt.seeds,
                xt.screening == PendingXt.Screening.PASSED,
                xt.isTail()))
        .toList();
  }
}
