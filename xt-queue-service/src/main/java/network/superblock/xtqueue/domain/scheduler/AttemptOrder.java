package network.superblock.xtqueue.domain.scheduler;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;

/**
 * Decides which of several overlapping sets of rollups gets the next bundle. The longest-waiting
 * set goes first, unless it has wasted time on failed bundles. See docs/policy/order.md,
 * "Attempts", and docs/policy/reputation.md, "Waste".
 */
final class AttemptOrder {

  /**
   * Once the xTs for a group of rollups have waited this long, the group reserves those rollups, so
   * that overlapping groups cannot starve it.
   */
  private static final Duration RESERVE_AFTER = Duration.ofSeconds(1);

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private static final int GROUPS_KEPT = 10_000;

  private final XtWindow window;
  private final PlannedRollups rollups;
  private final DueWork work;
  private final SequencedMap<SortedSet<ChainId>, RollupGroup> groups = new LinkedHashMap<>();

  /**
   * The groups that have reserved their rollups and keep them idle, each with its waiting xTs.
   * These are charged for the idle time since {@code checkedAt}.
   */
  private final Map<RollupGroup, List<PendingXt>> holding = new LinkedHashMap<>();

  private Instant checkedAt = Instant.EPOCH;

  AttemptOrder(XtWindow window, PlannedRollups rollups, DueWork work) {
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
   * Starts planning a bundle for each set of rollups that is ready for one.
   *
   * @param busy the sets of rollups whose bundle is still being planned or voted on
   */
  List<RollupGroup.Plan> begin(Set<SortedSet<ChainId>> busy, Slot slot, Instant now) {
    holding.forEach((it, xts) -> it.charge(xts, Set.of(), Duration.between(checkedAt, now), now));
    holding.clear();
    checkedAt = now;
    var ready = readyByGroup(now);
    var waiting = new ArrayList<RollupGroup>();
    for (var group : groups.values()) {
      if (!ready.containsKey(group) || busy.contains(group.chains)) {
        group.waitsSince = Instant.MAX;
        group.freeSince = Instant.MAX;
      } else if (!work.waitsFor(group.notBefore, now)) {
        group.waitsSince = Collections.min(List.of(group.waitsSince, now));
        waiting.add(group);
      }
    }
    waiting.sort(Comparator.comparing(group -> group.waitsSince));
    var taken = new HashSet<ChainId>();
    busy.forEach(taken::addAll);
    var plans = new ArrayList<RollupGroup.Plan>();
    for (var group : waiting) {
      var isFree = Collections.disjoint(taken, group.chains);
      group.freeSince = isFree ? Collections.min(List.of(group.freeSince, now)) : Instant.MAX;
      if (isFree) {
        group.plan(requireNonNull(ready.get(group)), slot, now).ifPresent(plans::add);
      }
      var reserves = reserves(group, now);
      if (reserves || plans.stream().anyMatch(plan -> plan.chains().equals(group.chains))) {
        taken.addAll(group.chains);
      }
      if (reserves
          && isFree
          && waiting.size() > 1
          && work.waitsFor(now.plus(CHECK_INTERVAL), now)) {
        holding.put(group, requireNonNull(ready.get(group)));
      }
    }
    return plans;
  }

  /** Returns the backlogs of the overloaded sets of rollups, as of the scheduler's last run. */
  List<Backlog> backlogs(Instant now) {
    var backlogs = new ArrayList<Backlog>();
    byGroup(xt -> xt.isInBacklog(now))
        .forEach((it, xts) -> it.backlog(xts, window.callersAtQuota, now).ifPresent(backlogs::add));
    return backlogs;
  }

  /** Updates how severely each in-memory xT is throttled, and returns those ready for a bundle. */
  private Map<RollupGroup, List<PendingXt>> readyByGroup(Instant now) {
    for (var xt : window.byRank()) {
      xt.setPenaltyLevel(group(xt.chains).penalties.levelOf(xt, now));
      if (!work.waitsFor(xt.notBefore(), now) && xt.isReady(now) && xt.predecessors.isEmpty()) {
        group(xt.chains).recordDemand(xt, now);
      }
    }
    var least = new HashMap<ChainId, Integer>();
    groups.forEach((chains, group) ->
        group
            .lowestLevel(now)
            .ifPresent(it -> chains.forEach(chain -> least.merge(chain, it, Math::min))));
    for (var xt : window.byRank()) {
      xt.isPaused =
          !group(xt.chains).hasTimeFor(xt, least, now)
              && work.waitsFor(now.plus(CHECK_INTERVAL), now);
    }
    var ready = byGroup(xt -> xt.checkReady(now));
    ready.values().removeIf(xts -> xts.stream().noneMatch(xt -> xt.predecessors.isEmpty()));
    return ready;
  }

  private Map<RollupGroup, List<PendingXt>> byGroup(Predicate<PendingXt> filter) {
    return window.byRank().stream()
        .filter(filter)
        .collect(groupingBy(xt -> group(xt.chains), LinkedHashMap::new, toList()));
  }

  /**
   * Returns whether a group of rollups has waited so long for its next bundle that overlapping
   * groups must leave its rollups free.
   */
  private boolean reserves(RollupGroup group, Instant now) {
    return !group.waitsSince.isAfter(now.minus(RESERVE_AFTER))
        && group.chains.stream().noneMatch(it -> rollups.get(it).hasFailed());
  }
}
