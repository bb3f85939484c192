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
import network.superblock.protocol.scp.LegBudget;
import network.superblock.xtqueue.domain.scheduler.PlannedRollup.NextBlock;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;

/**
 * The scheduling state for xTs that share the same set of rollups. Selects the next bundle's xTs,
 * and adapts to each attempt's outcome. See docs/policy/order.md, "Bundles" and "How an attempt
 * ends".
 */
final class RollupGroup {

  /** A bundle is sized as if at least this much time remained until its voting deadline. */
  private static final Duration MIN_TIME = Duration.ofMillis(200);

  /**
   * How long after an xT commits the queue keeps throttling xTs with heavier penalties on the same
   * rollups. This covers the pause before the same wallet's next xT.
   */
  private static final Duration ACTIVE_FOR = Duration.ofSeconds(5);

  /**
   * For how many bundles the cheapest tier of a late bundle loses its share, so that the other
   * tiers can work off the backlog that it may have caused.
   */
  private static final int CATCH_UP_BUNDLES = 3;

  /** A new attempt to commit a bundle, with its xTs and the planner to run. */
  record Plan(
      SortedSet<ChainId> chains, Attempt attempt, List<PendingXt> xts, BundlePlanner planner) {}

  final SortedSet<ChainId> chains;
  final Penalties penalties = new Penalties();
  final OverloadDetector overload = new OverloadDetector();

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

  private final PlannedRollups rollups;
  private final GasRate gasRate = new GasRate();

  /** Pays for late bundles that a too high gas rate explains. An attacker can imitate those. */
  private final TokenBucket probing = new TokenBucket();

  /** Whether a plan that ends too late is abandoned. That holds for every second late attempt. */
  private boolean abandonsLatePlan = true;

  // The cheapest tier of the last late bundle, and for how many more bundles it yields.
  private Tier lateTier = Tier.API_KEY;
  private int catchUpBundles;

  RollupGroup(SortedSet<ChainId> chains, PlannedRollups rollups) {
    this.chains = chains;
    this.rollups = rollups;
  }

  /** Returns the longest block time among this set of rollups. */
  Duration blockTime() {
    return Collections.max(chains.stream().map(it -> rollups.get(it).blockTime()).toList());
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
        new Demand(xt.tier(), xt.penaltyLevel),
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
    var own = xt.penaltyLevel + countOverBudget(xt.tier(), now);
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
        || !chains.stream()
            .allMatch(it -> comesInTime(it, requireNonNull(blocks.get(it)), slot, now))) {
      return Optional.empty();
    }
    var next = blocks.values();
    var votesUntil = Collections.min(next.stream().map(NextBlock::votesUntil).toList());
    var time = Collections.max(List.of(Duration.between(now, votesUntil), MIN_TIME));
    var timestamp = next.stream().mapToLong(it -> it.block().timestamp()).max().orElseThrow();
    var draft = bases.values().stream().flatMap(base -> base.draft().stream()).toList();
    var draftGas = draft.stream().mapToLong(it -> LegBudget.gasLimitOf(it.transactions())).sum();
    var alive = ready.stream().filter(xt -> xt.stored.expiresAt().getEpochSecond() >= timestamp);
    if (draft.isEmpty()) {
      gasRate.blockMade(
          Collections.max(chains.stream().map(it -> rollups.get(it).draftDelay()).toList()));
    }
    var batch = choose(alive.toList(), gasRate.allowance(time) - draftGas, !draft.isEmpty(), now);
    if (batch.xts().isEmpty()) {
      return Optional.empty();
    }
    var dueAt = Collections.min(next.stream().map(NextBlock::dueAt).toList());
    // Defer, without a penalty, xTs that no longer meet a rollup's limits or prices.
    if (batch.xts().stream().anyMatch(xt -> !xt.meetsPolicy(bases))) {
      ready.stream()
          .filter(xt -> !xt.meetsPolicy(bases))
          .forEach(xt -> xt.deferSoloSimulation(dueAt, now));
      return plan(ready.stream().filter(xt -> xt.isReady(now)).toList(), slot, now);
    }
    batch.xts().forEach(xt -> xt.sendCallerToTheBack(ready, now));
    waitsSince = Instant.MAX;
    freeSince = Instant.MAX;
    var attempt = new Attempt(now, time, dueAt, draftGas, batch.isFull());
    var planner = new BundlePlanner(batch.candidates(), bases, attempt.votesUntil());
    return Optional.of(new Plan(chains, attempt, batch.xts(), planner));
  }

  /**
   * Returns whether to plan a bundle for the rollup's next block: either enough time remains to
   * vote, or the xTs have waited a whole block time, so waiting longer would not help. A block that
   * was announced without any voting time never gets a bundle.
   */
  private boolean comesInTime(ChainId chain, NextBlock next, Slot slot, Instant now) {
    var rollup = rollups.get(chain);
    var left = Duration.between(now, next.votesUntil());
    var least = gasRate.minLeadTime(rollup.blockTime());
    if (rollup.draftOf(next.block()).isEmpty()) {
      return left.compareTo(least) >= 0
          || (next.block().votesFor().isPositive()
              && freeSince.isBefore(next.dueAt().minus(rollup.blockTime())));
    }
    // If the block already has committed xTs, a further bundle needs twice the time, because every
    // simulation re-executes them. They must also be from the current slot (spec row P2).
    return left.compareTo(least.multipliedBy(2)) >= 0 && rollup.draftedIn().equals(slot);
  }

  /**
   * Selects the next bundle's xTs. An xT penalized for an earlier failure runs alone, and only
   * first in a block. Otherwise the bundle takes the unpenalized xTs that fit its gas budget.
   */
  private Batch choose(List<PendingXt> ready, long allowance, boolean hasDraft, Instant now) {
    var penalized =
        ready.stream()
            .filter(xt -> xt.penalties > 0 && xt.predecessors.isEmpty())
            .min(Comparator.comparingInt(xt -> xt.penalties));
    if (penalized.isPresent() && !hasDraft) {
      return new Batch(List.of(penalized.get()), false);
    }
    var others = ready.stream().filter(xt -> xt.penalties == 0).toList();
    var costlier = others.stream().filter(xt -> xt.tier().compareTo(lateTier) < 0).toList();
    var catchesUp =
        catchUpBundles > 0
            && Batch.gasOf(costlier) >= allowance
            && costlier.stream().anyMatch(xt -> xt.predecessors.isEmpty());
    var batch = Batch.of(catchesUp ? costlier : others, penalties, allowance, now);
    var fits = !hasDraft || batch.xts().stream().limit(1).allMatch(xt -> xt.gas <= allowance);
    return fits ? batch : new Batch(List.of(), false);
  }

  /** Penalizes xTs that kept failing during planning, and returns the bundle to offer. */
  Optional<Bundle> planned(Plan plan, Instant now) {
    var planner = plan.planner();
    var seeds = planner.seeds();
    var failed = planner.failed();
    var isLate =
        now.plus(gasRate.minLeadTime(blockTime()).dividedBy(2))
            .isAfter(plan.attempt().votesUntil());
    var offenders = new ArrayList<PendingXt>();
    for (var xt : plan.xts()) {
      xt.seeds = requireNonNull(seeds.get(xt.id));
      xt.wasRefused = planner.wasRefusedAt(xt.id);
      var keepsFailing = failed.contains(xt.id) && xt.failedInPlan(plan.attempt().dueAt(), now);
      if (keepsFailing || planner.exceededRoundLimit(xt.id)) {
        penalties.add(xt, now);
        offenders.add(xt);
      }
    }
    var bundle = planner.bundle();
    bundle.ifPresent(_ -> gasRate.planned(planner.fullBlockGasLimits()));
    if (bundle.isEmpty() && failed.isEmpty()) {
      // No further xT fits in the bytes that a rollup's batcher allows for this block, so wait for
      // the next block.
      notBefore = plan.attempt().dueAt();
    }
    // Abandon a bundle planned too late for its block, since offering it would waste the next block
    // too. Offer every second late bundle anyway, or a slow machine would never commit an xT.
    var isGivenUp = isLate && abandonsLatePlan;
    if (!offenders.isEmpty()) {
      charge(offenders, Set.of(), plan.attempt().costAt(now), now);
    } else if (isGivenUp) {
      ended(new AttemptOutcome.Late(Set.of()), plan.attempt(), plan.xts(), now);
    }
    return bundle.filter(_ -> !isGivenUp);
  }

  /** Updates the throughput estimate and the xTs' penalties after a bundle commits or fails. */
  void ended(AttemptOutcome outcome, Attempt attempt, List<PendingXt> xts, Instant now) {
    var gas = attempt.draftGas() + Batch.gasOf(xts);
    switch (outcome) {
      case AttemptOutcome.Committed _ -> {
        gasRate.grow(attempt, gas, blockTime(), now);
        overload.served(xts.size(), now);
        abandonsLatePlan = true;
        catchUpBundles = attempt.isFull() ? Math.max(0, catchUpBundles - 1) : 0;
        xts.forEach(xt -> recordDemand(xt, now.plus(ACTIVE_FOR)));
        // A penalized xT has had the rollups to itself, so even its commit costs the others time.
        xts.stream()
            .filter(xt -> xt.penalties > 0)
            .forEach(xt -> chargeThrottled(xt.tier(), attempt.costAt(now), now));
      }
      case AttemptOutcome.Late(var responsible) -> {
        var wasTooLarge = xts.size() > 1 && gasRate.shrink(attempt, gas);
        overload.served(0, now);
        notBefore = attempt.dueAt();
        abandonsLatePlan = !abandonsLatePlan;
        lateTier = cheapestOf(xts);
        catchUpBundles = CATCH_UP_BUNDLES;
        penalties.late(xts, now);
        // A slow machine makes any bundle late, so often no xT is at fault.
        xts.reversed().stream()
            .filter(xt -> xt.isHeavy() || xt.penalties > 0)
            .findFirst()
            .ifPresent(xt -> penalties.add(xt, now));
        if (wasTooLarge && xts.stream().noneMatch(PendingXt::isSuspect) && probing.holds(0, now)) {
          probing.take(attempt.costAt(now), now);
        } else {
          charge(xts, responsible, attempt.costAt(now), now);
        }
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
    if (causes.stream().allMatch(xt -> xt.penaltyLevel == 0)) {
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
