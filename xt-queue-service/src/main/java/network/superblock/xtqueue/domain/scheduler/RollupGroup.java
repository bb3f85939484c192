package network.superblock.xtqueue.domain.scheduler;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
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
   * How many bundles in a row may run out of time before an ordinary xT is penalized for it. This
   * lets the bundle size adapt to a slow machine first.
   */
  private static final int TOLERATED_LATE_ATTEMPTS = 3;

  private static final Comparator<PendingXt> BY_LIKELY_FAULT =
      Comparator.comparing(PendingXt::isHeavy)
          .thenComparingInt(xt -> xt.penaltyLevel)
          .thenComparingLong(xt -> xt.gas);

  /** A new attempt to commit a bundle, with its xTs and the planner to run. */
  record Plan(
      SortedSet<ChainId> chains, Attempt attempt, List<PendingXt> xts, BundlePlanner planner) {}

  final SortedSet<ChainId> chains;
  final Penalties penalties = new Penalties();
  final OverloadDetector overload = new OverloadDetector();

  /**
   * For each penalty severity, until when such xTs count as waiting for these rollups. A penalized
   * xT is throttled only while less penalized xTs are waiting too.
   */
  private final SortedMap<Integer, Instant> demandExpiry = new TreeMap<>();

  /** Since when this set of rollups has had xTs ready but no bundle in progress. */
  Instant waitsSince = Instant.MAX;

  Instant notBefore = Instant.MIN;

  private final PlannedRollups rollups;
  private final GasRate gasRate = new GasRate();
  private int lateInARow;

  RollupGroup(SortedSet<ChainId> chains, PlannedRollups rollups) {
    this.chains = chains;
    this.rollups = rollups;
  }

  /** Returns the longest block time among this set of rollups. */
  Duration blockTime() {
    return Collections.max(chains.stream().map(it -> rollups.get(it).blockTime()).toList());
  }

  /**
   * Counts the rollups of this set that have lost too much time on failed bundles. Each one makes
   * the throttling of the set's xTs one level stricter.
   */
  private int countOverBudget(Instant now) {
    return (int) chains.stream().filter(it -> !rollups.get(it).waste.holds(0, now)).count();
  }

  void recordDemand(int penaltyLevel, Instant until) {
    demandExpiry.merge(penaltyLevel, until, (old, _) -> old.isAfter(until) ? old : until);
  }

  /**
   * Returns the lowest throttling level of the xTs that are waiting for this set of rollups or have
   * recently committed on it.
   */
  Optional<Integer> lowestPenaltyLevel(Instant now) {
    demandExpiry.values().removeIf(now::isAfter);
    return demandExpiry.keySet().stream().findFirst().map(it -> it + countOverBudget(now));
  }

  /**
   * Returns whether xTs that are penalized this severely may run now. The least penalized xTs on a
   * rollup ({@code least}) always may. The others share a budget of time lost to failed bundles,
   * and need more of it left the worse their penalty, so the worst xTs cannot starve the rest.
   */
  boolean hasTimeFor(int penaltyLevel, Map<ChainId, Integer> least, Instant now) {
    var own = penaltyLevel + countOverBudget(now);
    return chains.stream()
        .allMatch(chain -> {
          var steps = own - least.getOrDefault(chain, own);
          return steps <= 0
              || rollups.get(chain).throttledBudget.holds(Math.min(1, (steps - 1) / 2.0), now);
        });
  }

  /**
   * Selects xTs and starts planning a bundle. Returns empty if a rollup has not announced its next
   * block, or the xTs must wait for a later block.
   */
  Optional<Plan> plan(List<PendingXt> ready, Slot slot, Instant now) {
    var blocks = rollups.nextBlocks(chains, waitsSince, now);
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
    var attempt = new Attempt(now, time, dueAt, draftGas, batch.isFull());
    var planner = new BundlePlanner(batch.candidates(), bases, attempt.votesUntil());
    return Optional.of(new Plan(chains, attempt, batch.xts(), planner));
  }

  /**
   * Returns whether to plan a bundle for the rollup's next block: either enough time remains to
   * vote, or the xTs have waited a whole block time, so waiting longer would not help.
   */
  private boolean comesInTime(ChainId chain, NextBlock next, Slot slot, Instant now) {
    var rollup = rollups.get(chain);
    var left = Duration.between(now, next.votesUntil());
    var least = gasRate.minLeadTime(rollup.blockTime());
    if (rollup.draftOf(next.block()).isEmpty()) {
      return left.compareTo(least) >= 0
          || waitsSince.isBefore(next.dueAt().minus(rollup.blockTime()));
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
    var batch = Batch.of(others, penalties, allowance, now);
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
    var hasWasted = false;
    for (var xt : plan.xts()) {
      xt.seeds = requireNonNull(seeds.get(xt.id));

      var keepsFailing =
          failed.contains(xt.id) && xt.failedInPlan(plan.attempt().dueAt(), isLate, now);
      if (keepsFailing || planner.exceededRoundLimit(xt.id)) {
        penalties.add(xt, now);
        hasWasted = true;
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
    var isGivenUp = isLate && lateInARow % 2 == 0;
    if (hasWasted) {
      chargeThrottled(plan.attempt().costAt(now), now);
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
        lateInARow = 0;
        xts.forEach(xt -> recordDemand(xt.penaltyLevel, now.plus(ACTIVE_FOR)));
      }
      case AttemptOutcome.Late(var responsible) -> {
        if (xts.size() > 1) {
          gasRate.shrink(attempt, gas);
        }
        overload.served(0, now);
        notBefore = attempt.dueAt();
        lateInARow++;
        penalties.late(xts, now);
        // A slow machine makes any bundle late, so often no xT is at fault.
        xts.reversed().stream()
            .max(BY_LIKELY_FAULT)
            .filter(xt -> xt.isHeavy() || xt.penalties > 0 || lateInARow > TOLERATED_LATE_ATTEMPTS)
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
   * Deducts the time lost on a failed bundle from token buckets that limit such waste. The bucket
   * shared by throttled xTs pays if a throttled or newly penalized xT may be the cause. If no
   * suspected xT was throttled before, the rollups' own buckets pay too, since a malicious rollup
   * could blame one honest xT after another.
   *
   * @param responsible the rollups to charge; empty means all of the bundle's rollups
   */
  void charge(List<PendingXt> causes, Set<ChainId> responsible, Duration lost, Instant now) {

    if (causes.stream().allMatch(xt -> xt.penaltyLevel == 0)) {
      (responsible.isEmpty() ? chains : responsible)
          .forEach(it -> rollups.get(it).waste.take(lost, now));
    }
    if (countOverBudget(now) > 0
        || causes.stream().anyMatch(xt -> xt.penaltyLevel + xt.penalties > 0)) {
      chargeThrottled(lost, now);
    }
  }

  void chargeThrottled(Duration lost, Instant now) {
    chains.forEach(chain -> rollups.get(chain).throttledBudget.take(lost, now));
  }
}
