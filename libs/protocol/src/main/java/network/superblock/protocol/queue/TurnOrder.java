package network.superblock.protocol.queue;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;

/**
 * Decides which groups of rollups get their turn, where they overlap. The one that has waited
 * longest goes first, unless it has wasted time. See docs/policy/order.md, "Turns", and
 * docs/policy/credit.md, "Waste".
 */
final class TurnOrder {

  /** A group reserves its rollups after waiting this long. */
  private static final Duration RESERVE_AFTER = Duration.ofSeconds(1);

  /** A wallet that sends one xT after the other has none waiting for a moment. */
  private static final Duration ACTIVE_FOR = Duration.ofSeconds(5);

  private static final Duration BETWEEN_LOOKS_AT_A_PAUSE = Duration.ofMillis(100);

  private static final int GROUPS_KEPT = 10_000;

  private final XtWindow window;
  private final PlannedRollups rollups;
  private final BackOff backOff;
  private final DueWork work;
  private final SequencedMap<SortedSet<ChainId>, RollupGroup> groups = new LinkedHashMap<>();

  TurnOrder(XtWindow window, PlannedRollups rollups, BackOff backOff, DueWork work) {
    this.window = window;
    this.rollups = rollups;
    this.backOff = backOff;
    this.work = work;
  }

  RollupGroup group(SortedSet<ChainId> chains) {
    if (groups.size() > GROUPS_KEPT) {
      groups.pollFirstEntry();
    }
    return groups.computeIfAbsent(chains, _ -> new RollupGroup(chains, rollups, backOff));
  }

  /**
   * Begins the turns that can begin now.
   *
   * @param busy the groups that have a turn
   */
  Map<SortedSet<ChainId>, RollupGroup.Plan> begin(
      Set<SortedSet<ChainId>> busy, Slot slot, Instant now) {
    var ready = readyByGroup(now);
    var waiting = new ArrayList<RollupGroup>();
    for (var group : groups.values()) {
      if (!ready.containsKey(group) || busy.contains(group.chains)) {
        group.waitsSince = Instant.MAX;
      } else if (!work.waitsFor(group.notBefore, now)) {
        group.waitsSince = Collections.min(List.of(group.waitsSince, now));
        waiting.add(group);
      }
    }
    waiting.sort(Comparator.comparing(group -> group.waitsSince));
    var taken = new HashSet<ChainId>();
    busy.forEach(taken::addAll);
    var plans = new LinkedHashMap<SortedSet<ChainId>, RollupGroup.Plan>();
    for (var group : waiting) {
      if (backOff.isPaused(new BackOff.Covered(group.chains), now)) {
        requireCreditForNeighbours(requireNonNull(ready.get(group)));
      }
      var xts = withoutPaused(group, ready, now);
      var isFree = !xts.isEmpty() && Collections.disjoint(taken, group.chains);
      if (!isFree || now.isBefore(group.waitsSince.plus(RESERVE_AFTER))) {
        group.holdsSince = Instant.MAX;
      }
      if (!xts.isEmpty() && work.waitsFor(group.behindUntil, now)) {
        work.need(group.chains);
      }
      if (isFree) {
        group.plan(xts, slot, now).ifPresent(plan -> plans.put(group.chains, plan));
      }
      if (plans.containsKey(group.chains) && group.holdsSince.isBefore(now)) {
        chargeReservation(group, now);
      }
      if (plans.containsKey(group.chains) || (!xts.isEmpty() && reserves(group, isFree, now))) {
        taken.addAll(group.chains);
      }
    }
    return plans;
  }

  private Map<RollupGroup, List<PendingXt>> readyByGroup(Instant now) {
    var ready = new LinkedHashMap<RollupGroup, List<PendingXt>>();
    for (var xt : window.byRank()) {
      if (!work.waitsFor(xt.notBefore, now) && xt.isReady(now)) {
        ready.computeIfAbsent(group(xt.chains), _ -> new ArrayList<>()).add(xt);
      }
    }
    ready.values().removeIf(xts -> xts.stream().noneMatch(xt -> xt.after.isEmpty()));
    return ready;
  }

  /**
   * Moves an xT to the tail unless it could pay for the covered xTs with more credit, whose bundle
   * it may spoil. Otherwise a key with the credit for one small xT could spoil a large bundle, and
   * be thrown away with its debt. A signer's later xTs count on the same credit, so they follow.
   */
  private static void requireCreditForNeighbours(List<PendingXt> byRank) {
    var mostCreditFirst = Comparator.<PendingXt>comparingLong(xt -> -xt.stored.credit());
    var atRisk = 0L;
    for (var xt : byRank.stream().sorted(mostCreditFirst).toList()) {
      if (xt.stored.credit() < atRisk || xt.after.stream().anyMatch(PendingXt::isTail)) {
        xt.moveToTail();
      } else if (!xt.isTail()) {
        atRisk += xt.gas;
      }
    }
  }

  /** Leaves out the xTs that must let others go first, because their party has wasted time. */
  private List<PendingXt> withoutPaused(
      RollupGroup group, Map<RollupGroup, List<PendingXt>> ready, Instant now) {
    var xts = requireNonNull(ready.get(group));
    var isPaused = backOff.isPaused(group.chains, now);
    var isTailPaused = backOff.isTailPaused(group.chains, now);
    if (!isPaused && !isTailPaused) {
      return xts;
    }
    var _ = work.waitsFor(now.plus(BETWEEN_LOOKS_AT_A_PAUSE), now);
    var activeSince = now.minus(ACTIVE_FOR);
    for (var other : groups.values()) {
      var isRival = !other.equals(group);
      if (Collections.disjoint(other.chains, group.chains)
          || (isRival && backOff.isPaused(other.chains, now))) {
        continue;
      }
      var theirs = ready.getOrDefault(other, List.of());
      if (isPaused && isRival && (!theirs.isEmpty() || other.committedAt.isAfter(activeSince))) {
        return List.of();
      }
      if (isTailPaused
          && (other.coveredCommittedAt.isAfter(activeSince)
              || theirs.stream().anyMatch(xt -> !xt.isTail() && xt.after.isEmpty()))) {
        xts = xts.stream().filter(xt -> !xt.isTail()).toList();
      }
    }
    return xts;
  }

  /**
   * Decides whether a group that has waited keeps others off its rollups. A group that holds free
   * rollups for too long loses the reservation, so that one rollup can't stall the others.
   */
  private boolean reserves(RollupGroup group, boolean isFree, Instant now) {
    var from = group.waitsSince.plus(RESERVE_AFTER);
    if (now.isBefore(from) || group.chains.stream().anyMatch(it -> rollups.get(it).hasFailed())) {
      return false;
    }
    if (!isFree) {
      return true;
    }
    group.holdsSince = Collections.min(List.of(group.holdsSince, now));
    if (work.waitsFor(group.holdsSince.plus(BackOff.PATIENCE), now)) {
      return true;
    }
    group.waitsSince = now;
    chargeReservation(group, now);
    return false;
  }

  private void chargeReservation(RollupGroup group, Instant now) {
    var held = Collections.min(List.of(Duration.between(group.holdsSince, now), BackOff.PATIENCE));
    backOff.charge(new BackOff.Rollups(group.chains), held, now);
    group.holdsSince = Instant.MAX;
  }
}
