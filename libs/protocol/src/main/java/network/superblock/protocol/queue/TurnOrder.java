package network.superblock.protocol.queue;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.queue.Strikes.Suspicion;

/**
 * Decides which groups of rollups get their turn, where they overlap. The one that has waited
 * longest goes first, unless it has wasted time. See docs/policy/order.md, "Turns", and
 * docs/policy/credit.md, "Waste".
 */
final class TurnOrder {

  /** A group reserves its rollups after waiting this long. */
  private static final Duration RESERVE_AFTER = Duration.ofSeconds(1);

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

  private static final int GROUPS_KEPT = 10_000;

  private final XtWindow window;
  private final PlannedRollups rollups;
  private final DueWork work;
  private final SequencedMap<SortedSet<ChainId>, RollupGroup> groups = new LinkedHashMap<>();

  /** The groups that have kept free rollups from others since {@code lookedAt}. */
  private final List<RollupGroup> holding = new ArrayList<>();

  private Instant lookedAt = Instant.EPOCH;

  TurnOrder(XtWindow window, PlannedRollups rollups, DueWork work) {
    this.window = window;
    this.rollups = rollups;
    this.work = work;
  }

  RollupGroup group(SortedSet<ChainId> chains) {
    if (groups.size() > GROUPS_KEPT) {
      groups.pollFirstEntry();
    }
    return groups.computeIfAbsent(chains, _ -> new RollupGroup(chains, rollups));
  }

  /**
   * Begins the turns that can begin now.
   *
   * @param busy the groups that have a turn
   */
  Map<SortedSet<ChainId>, RollupGroup.Plan> begin(
      Set<SortedSet<ChainId>> busy, Slot slot, Instant now) {
    holding.forEach(group -> group.waste.take(Duration.between(lookedAt, now), now));
    holding.clear();
    lookedAt = now;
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
      var isFree = Collections.disjoint(taken, group.chains);
      if (isFree) {
        group
            .plan(requireNonNull(ready.get(group)), slot, now)
            .ifPresent(plan -> plans.put(group.chains, plan));
      }
      var reserves = reserves(group, now);
      if (reserves || plans.containsKey(group.chains)) {
        taken.addAll(group.chains);
      }
      if (reserves && isFree && work.waitsFor(now.plus(BETWEEN_LOOKS), now)) {
        holding.add(group);
      }
    }
    return plans;
  }

  /** Lists the overloaded groups, as the last {@link #begin} has judged the xTs. */
  List<Backlog> backlogs(Instant now) {
    var backlogs = new ArrayList<Backlog>();
    window.byRank().stream()
        .filter(xt -> xt.isInLine(now))
        .collect(
            Collectors.groupingBy(xt -> group(xt.chains), LinkedHashMap::new, Collectors.toList()))
        .forEach((group, fresh) -> {
          group
              .overload
              .places(fresh, group.blockTime().multipliedBy(2), now)
              .ifPresent(places ->
                  backlogs.add(new Backlog(group.chains, places, window.countByCaller(fresh))));
        });
    return backlogs;
  }

  /** Judges all xTs of the window, and returns those that a plan may take. */
  private Map<RollupGroup, List<PendingXt>> readyByGroup(Instant now) {
    var found = new LinkedHashMap<RollupGroup, List<PendingXt>>();
    for (var xt : window.byRank()) {
      var group = group(xt.chains);
      xt.suspect(group.strikes.against(xt, now));
      if (!work.waitsFor(xt.notBefore, now) && xt.isReady(now) && xt.after.isEmpty()) {
        group.activeUntil.merge(xt.suspicion, now, (old, _) -> old.isAfter(now) ? old : now);
      }
      found.computeIfAbsent(group, _ -> new ArrayList<>()).add(xt);
    }
    found.forEach((group, xts) -> {
      var pauses = new EnumMap<Suspicion, Boolean>(Suspicion.class);
      xts.forEach(
          xt -> xt.isPaused = pauses.computeIfAbsent(xt.suspicion, it -> pauses(group, it, now)));
      xts.removeIf(xt -> !xt.checkReady(now));
    });
    found.values().removeIf(xts -> xts.stream().noneMatch(xt -> xt.after.isEmpty()));
    return found;
  }

  /** Says whether such xTs have used up their time, while better ones want their rollups. */
  private boolean pauses(RollupGroup group, Suspicion suspicion, Instant now) {
    var hasGroupWasted = group.hasWastedTooMuch(now);
    var hasTime = group.hasTimeFor(suspicion, now);
    if (!hasGroupWasted && hasTime) {
      return false;
    }
    var _ = work.waitsFor(now.plus(BETWEEN_LOOKS), now);
    for (var other : groups.values()) {
      var isRival =
          !other.equals(group)
              && !Collections.disjoint(other.chains, group.chains)
              && !other.hasWastedTooMuch(now);
      for (var active : other.activeUntil.entrySet()) {
        var isBetter = active.getKey().compareTo(suspicion) < 0;
        var goesFirst =
            (hasGroupWasted && isRival && other.hasTimeFor(active.getKey(), now))
                || (!hasTime && isBetter && (isRival || other.equals(group)));
        if (goesFirst && !active.getValue().isBefore(now)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Says whether a group has waited long enough to keep others off its rollups. */
  private boolean reserves(RollupGroup group, Instant now) {
    return !group.waitsSince.isAfter(now.minus(RESERVE_AFTER))
        && group.waste.holds(0, now)
        && group.chains.stream().noneMatch(it -> rollups.get(it).hasFailed());
  }
}
