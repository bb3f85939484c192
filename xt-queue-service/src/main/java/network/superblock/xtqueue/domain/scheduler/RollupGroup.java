package network.superblock.xtqueue.domain.scheduler;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.xtqueue.domain.scheduler.PlannedRollup.NextBlock;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;

/**
 * The scheduling state for xTs that share the same set of rollups. Selects the next bundle's xTs,
 * and adapts to each attempt's outcome. See docs/policy/order.md, "Bundles" and "How an attempt
 * ends".
 */
final class RollupGroup {

  /**
   * How long after an xT commits the queue keeps throttling xTs with heavier penalties on the same
   * rollups. This covers the pause before the same wallet's next xT.
   */
  private static final Duration ACTIVE_FOR = Duration.ofSeconds(5);

  /** After this long without a committed or late bundle, a group counts as unavailable. */
  private static final Duration AVAILABLE_FOR = Duration.ofSeconds(6);

  /** A new attempt to commit a bundle, with its xTs and the planner to run. */
  record Plan(
      SortedSet<ChainId> chains, Attempt attempt, List<PendingXt> xts, BundlePlanner planner) {}

  final SortedSet<ChainId> chains;
  final Penalties penalties = new Penalties();
  final BundleSizer sizer = new BundleSizer(this::blockTime);

  /** The xTs that are throttled alike, because they share a tier and a penalty level. */
  private record Demand(Tier tier, int penaltyLevel) {}

  /**
   * Until when each kind of xT counts as waiting for these rollups. An xT is throttled only while
   * less throttled xTs are waiting too.
   */
  private final Map<Demand, Instant> demandExpiry = new HashMap<>();

  /** Since when this set of rollups has had xTs ready but no bundle in progress. */
  Instant waitsSince = Instant.MAX;

  /** Since when, in addition, no overlapping group has used or reserved one of the rollups. */
  Instant freeSince = Instant.MAX;

  Instant notBefore = Instant.MIN;

  /** When a bundle last committed or was late, which shows that the rollups are available. */
  private Instant triedAt = Instant.MIN;

  private final PlannedRollups rollups;
  private Lateness lateness = new Lateness.OnTime();

  RollupGroup(SortedSet<ChainId> chains, PlannedRollups rollups) {
    this.chains = chains;
    this.rollups = rollups;
  }

  /** Returns the longest block time among this set of rollups. */
  Duration blockTime() {
    return Collections.max(chains.stream().map(it -> rollups.get(it).blockTime()).toList());
  }

  /**
   * Returns the backlog that these xTs in flight form, if the group is busy. An unavailable group
   * has none, so its xTs can wait in the database until the outage ends.
   */
  Optional<Backlog> backlog(List<PendingXt> xts, Set<CallerName> callersAtQuota, Instant now) {
    return triedAt.isBefore(now.minus(AVAILABLE_FOR))
        ? Optional.empty()
        : Backlog.of(xts, callersAtQuota, sizer.bundleGas(), blockTime());
  }

  /**
   * Counts the group's rollups on which a tier has wasted too much time. Each one raises the level
   * of the tier's xTs by one.
   */
  private int countOverBudget(Tier tier, Instant now) {
    return (int) chains.stream().filter(it -> !rollups.get(it).wasteOf(tier).holds(0, now)).count();
  }

  void recordDemand(PendingXt xt, Instant until) {
    demandExpiry.merge(
        new Demand(xt.tier(), xt.penaltyLevel()),
        until,
        (old, _) -> old.isAfter(until) ? old : until);
  }

  /**
   * Returns the lowest throttling level of the xTs that are waiting for this set of rollups or have
   * recently committed on it.
   */
  Optional<Integer> lowestLevel(Instant now) {
    demandExpiry.values().removeIf(now::isAfter);
    return demandExpiry.keySet().stream()
        .map(it -> it.penaltyLevel() + countOverBudget(it.tier(), now))
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns whether an xT may run now. The least throttled xTs of each rollup, whose levels are in
   * {@code least}, always may. The others share a budget of wasted time, and the most throttled
   * ones need half of it left, so that they cannot starve the rest.
   */
  boolean hasTimeFor(PendingXt xt, Map<ChainId, Integer> least, Instant now) {
    var own = xt.penaltyLevel() + countOverBudget(xt.tier(), now);
    return chains.stream()
        .allMatch(chain -> {
          var steps = own - least.getOrDefault(chain, own);
          return steps <= 0
              || rollups.get(chain).throttledWasteOf(xt.tier()).holds(steps == 1 ? 0 : 0.5, now);
        });
  }

  /**
   * Selects xTs and starts planning a bundle. Returns empty if a rollup has not announced its next
   * block, or the xTs must wait for a later block.
   */
  Optional<Plan> plan(List<PendingXt> ready, Slot slot, Instant now) {
    var blocks = rollups.nextBlocks(chains, freeSince, now);
    var bases = new TreeMap<ChainId, BundlePlanner.Base>();
    blocks.forEach((on, it) ->
        bases.put(on, new BundlePlanner.Base(it.block(), rollups.get(on).draftOf(it.block()))));
    if (blocks.isEmpty()
        || !blocks.entrySet().stream().allMatch(it -> isOpen(it.getKey(), it.getValue(), slot))) {
      return Optional.empty();
    }
    var next = blocks.values();
    var votesUntil = Collections.min(next.stream().map(NextBlock::votesUntil).toList());
    var dueAt = Collections.min(next.stream().map(NextBlock::dueAt).toList());
    var timestamp = next.stream().mapToLong(it -> it.block().timestamp()).max().orElseThrow();
    var draft = bases.values().stream().flatMap(base -> base.draft().stream()).toList();
    var draftGas = draft.stream().mapToLong(it -> LegBudget.gasLimitOf(it.transactions())).sum();
    var alive = ready.stream().filter(xt -> xt.stored.expiresAt().getEpochSecond() >= timestamp);
    var left = Duration.between(now, votesUntil);
    var hasWholeBlock = draft.isEmpty() && isFreeEarlyFor(dueAt);
    var budget =
        hasWholeBlock ? sizer.budgetOfWholeBlock(left, slot) : sizer.budget(left) - draftGas;
    var batch = choose(alive.toList(), budget, !draft.isEmpty(), now);
    if (batch.xts().isEmpty() || (!hasWholeBlock && batch.xts().getFirst().gas > budget)) {
      return Optional.empty();
    }
    // Defer, without a penalty, xTs that no longer meet a rollup's limits or prices.
    if (batch.xts().stream().anyMatch(xt -> !xt.meetsPolicy(bases))) {
      ready.stream()
          .filter(xt -> !xt.meetsPolicy(bases))
          .forEach(xt -> xt.deferSoloSimulation(/* wasRefused= */ false, dueAt, now));
      return plan(ready.stream().filter(xt -> xt.isReady(now)).toList(), slot, now);
    }
    batch.xts().forEach(xt -> xt.sendCallerToTheBack(ready, now));
    waitsSince = Instant.MAX;
    freeSince = Instant.MAX;
    var attempt = new Attempt(now, votesUntil, dueAt, draftGas, batch.isFull(), Duration.ZERO);
    var planner = new BundlePlanner(batch.candidates(), bases, votesUntil);
    return Optional.of(new Plan(chains, attempt, batch.xts(), planner));
  }

  /**
   * Returns whether a block can take a bundle: it was announced with some voting time, and its
   * committed xTs are from the current slot (spec row P2).
   */
  private boolean isOpen(ChainId chain, NextBlock next, Slot slot) {
    var rollup = rollups.get(chain);
    return next.block().votesFor().isPositive()
        && (rollup.draftOf(next.block()).isEmpty() || rollup.draftedIn().equals(slot));
  }

  /**
   * Returns whether the group has had its rollups since the first third of the block time. A later
   * block would not offer it much more time, so it must not wait for one.
   */
  private boolean isFreeEarlyFor(Instant dueAt) {
    var shortest = Collections.min(chains.stream().map(it -> rollups.get(it).blockTime()).toList());
    return freeSince.isBefore(dueAt.minus(shortest.multipliedBy(2).dividedBy(3)));
  }

  /**
   * Selects the next bundle's xTs. An xT penalized for an earlier failure runs alone, and only
   * first in a block. Otherwise the bundle takes the unpenalized xTs that fit its gas budget.
   */
  private Batch choose(List<PendingXt> ready, long budget, boolean hasDraft, Instant now) {
    var penalized =
        ready.stream()
            .filter(xt -> xt.penalties() > 0 && xt.predecessors.isEmpty())
            .min(Comparator.comparingInt(PendingXt::penalties));
    if (penalized.isPresent() && !hasDraft) {
      return new Batch(List.of(penalized.get()), false);
    }
    var others = ready.stream().filter(xt -> xt.penalties() == 0).toList();
    var costlier = others.stream().filter(xt -> lateness.favours(xt.tier())).toList();
    var catchesUp =
        Batch.gasOf(costlier) >= budget
            && costlier.stream().anyMatch(xt -> xt.predecessors.isEmpty());
    return Batch.of(catchesUp ? costlier : others, penalties, budget, now);
  }

  /** Penalizes xTs that kept failing during planning, and returns the bundle to offer. */
  Optional<Bundle> planned(Plan plan, Instant now) {
    var planner = plan.planner();
    var seeds = planner.seeds();
    var failed = planner.failed();
    var attempt = plan.attempt();
    var offenders = new ArrayList<PendingXt>();
    for (var xt : plan.xts()) {
      xt.planned(requireNonNull(seeds.get(xt.id)));
      var keepsFailing =
          failed.contains(xt.id)
              && xt.failedInPlan(planner.wasRefusedAt(xt.id), attempt.dueAt(), now);
      if (keepsFailing || planner.exceededRoundLimit(xt.id)) {
        penalties.add(xt, now);
        offenders.add(xt);
      }
    }
    var bundle = planner.bundle().map(it -> isSmall(it) ? it : it.abortingIfLate());
    bundle.ifPresent(_ -> sizer.planned(planner.fullBlockGasLimits()));
    if (bundle.isEmpty() && failed.isEmpty()) {
      // No further xT fits in the bytes that a rollup's batcher allows for this block, so wait for
      // the next block.
      notBefore = attempt.dueAt();
    }
    // Abandon a bundle that is planned too late for its block. After a late attempt, a small one is
    // offered anyway and gets the next block, or a slow machine would never commit an xT.
    var gas = attempt.draftGas() + Batch.gasOf(plan.xts());
    var isGivenUp =
        !sizer.hasTimeToVote(gas, Duration.between(now, attempt.votesUntil()))
            && !(lateness instanceof Lateness.Late && bundle.filter(this::isSmall).isPresent());
    if (!offenders.isEmpty()) {
      charge(offenders, Set.of(), attempt.costAt(now), now);
    } else if (isGivenUp) {
      ended(new AttemptOutcome.Late(Set.of()), attempt, plan.xts(), now);
    }
    return bundle.filter(_ -> !isGivenUp);
  }

  private boolean isSmall(Bundle bundle) {
    return bundle.size() == 1
        || sizer.isSmall(bundle.xts().stream().mapToLong(LegBudget::gasLimitOf).sum());
  }

  /** Updates the throughput estimate and the xTs' penalties after a bundle commits or fails. */
  void ended(AttemptOutcome outcome, Attempt attempt, List<PendingXt> xts, Instant now) {
    var gas = attempt.draftGas() + Batch.gasOf(xts);
    switch (outcome) {
      case AttemptOutcome.Committed _ -> {
        var from = attempt.beganAt().plus(attempt.sealWait());
        if (now.isBefore(attempt.dueAt().plus(blockTime().dividedBy(2)))) {
          sizer.committed(gas, Duration.between(from, now));
        } else {
          sizer.committedInLaterBlock(gas, Duration.between(from, attempt.votesUntil()));
        }
        triedAt = now;
        lateness = attempt.isFull() ? lateness.afterFullBundle() : new Lateness.OnTime();
        xts.forEach(xt -> recordDemand(xt, now.plus(ACTIVE_FOR)));
        // A penalized xT has had the rollups to itself, so even its commit costs the others time.
        xts.stream()
            .filter(xt -> xt.penalties() > 0)
            .forEach(xt -> chargeThrottled(xt.tier(), attempt.costAt(now), now));
      }
      case AttemptOutcome.Late(var responsible) -> {
        if (xts.size() > 1) {
          sizer.late(gas);
        }
        triedAt = now;
        notBefore = attempt.dueAt();
        lateness = new Lateness.Late(cheapestOf(xts));
        penalties.late(xts, now);
        // A slow machine makes any bundle late, so often no xT is at fault.
        xts.reversed().stream()
            .filter(xt -> xt.isHeavy() || xt.penalties() > 0)
            .findFirst()
            .ifPresent(xt -> penalties.add(xt, now));
        charge(xts, responsible, attempt.costAt(now), now);
      }
      case AttemptOutcome.Blamed(var offender, var voters) -> {
        penalties.add(offender, xts.stream().takeWhile(xt -> !xt.equals(offender)).toList(), now);
        charge(List.of(offender), voters, attempt.costAt(now), now);
      }
      case AttemptOutcome.Unavailable(var unavailable) -> {
        notBefore = attempt.dueAt();
        charge(xts, unavailable, attempt.costAt(now), now);
      }
      case AttemptOutcome.Interrupted _ -> {}
    }
  }

  /**
   * Charges a lost attempt to the cheapest tier among the xTs that may have caused it. If none of
   * them was throttled, the tier's own bucket pays, since a malicious rollup could blame one honest
   * xT after another. Each xT that is throttled now makes the bucket of its own tier's throttled
   * xTs pay, so that it cannot hide behind a cheaper xT.
   *
   * @param responsible the rollups to charge; empty means all of the bundle's rollups
   */
  void charge(List<PendingXt> causes, Set<ChainId> responsible, Duration lost, Instant now) {
    if (causes.stream().allMatch(xt -> xt.penaltyLevel() == 0)) {
      for (var chain : responsible.isEmpty() ? chains : responsible) {
        cheapestOf(causes)
            .andCheaper()
            .forEach(tier -> rollups.get(chain).wasteOf(tier).take(lost, now));
      }
    }
    causes.stream()
        .filter(xt -> xt.isSuspect() || countOverBudget(xt.tier(), now) > 0)
        .map(PendingXt::tier)
        .min(Comparator.naturalOrder())
        .or(() -> Optional.of(cheapestOf(causes)).filter(tier -> countOverBudget(tier, now) > 0))
        .ifPresent(tier -> chargeThrottled(tier, lost, now));
  }

  private static Tier cheapestOf(List<PendingXt> xts) {
    return xts.stream().map(PendingXt::tier).max(Comparator.naturalOrder()).orElse(Tier.API_KEY);
  }

  void chargeThrottled(Tier cause, Duration lost, Instant now) {
    for (var chain : chains) {
      cause.andCheaper().forEach(tier -> rollups.get(chain).throttledWasteOf(tier).take(lost, now));
    }
  }
}
