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
 * The rollups that some xTs name together. It chooses the xTs of their next plan, and learns from
 * how each turn has ended. See docs/policy/order.md, "Bundles" and "How a turn ends".
 */
final class RollupGroup {

  /** A plan that comes too late for its block is sized as if it had this long. */
  private static final Duration LEAST_TIME = Duration.ofMillis(200);

  /** A wallet that sends one xT after the other has none waiting for a moment. */
  private static final Duration ACTIVE_FOR = Duration.ofSeconds(5);

  /** A slow machine can make this many turns late in a row, until their size fits it. */
  private static final int LATE_BY_CHANCE = 3;

  private static final Comparator<PendingXt> BY_DOUBT =
      Comparator.comparing(PendingXt::isHeavy)
          .thenComparingInt(xt -> xt.suspicion)
          .thenComparingLong(xt -> xt.gas);

  /** A turn that begins, its xTs, and the planner that must now run. */
  record Plan(SortedSet<ChainId> chains, Turn turn, List<PendingXt> xts, BundlePlanner planner) {}

  final SortedSet<ChainId> chains;
  final Strikes strikes = new Strikes();
  final OverloadDetector overload = new OverloadDetector();

  /** Until when xTs with each suspicion count as wanting the rollups. */
  private final SortedMap<Integer, Instant> wantedUntil = new TreeMap<>();

  /** Since when it has xTs that are ready, and no turn. */
  Instant waitsSince = Instant.MAX;

  Instant notBefore = Instant.MIN;

  private final PlannedRollups rollups;
  private final Pace pace = new Pace();
  private int lateInARow;

  RollupGroup(SortedSet<ChainId> chains, PlannedRollups rollups) {
    this.chains = chains;
    this.rollups = rollups;
  }

  /** Returns the block time of its slowest rollup. */
  Duration blockTime() {
    return Collections.max(chains.stream().map(it -> rollups.get(it).blockTime()).toList());
  }

  /** Counts its rollups that have wasted their part of the time. Each adds to an xT's suspicion. */
  private int wasteful(Instant now) {
    return (int) chains.stream().filter(it -> !rollups.get(it).waste.holds(0, now)).count();
  }

  void wantedBy(int suspicion, Instant until) {
    wantedUntil.merge(suspicion, until, (old, _) -> old.isAfter(until) ? old : until);
  }

  /** Returns the least suspicion among its xTs that want the rollups. */
  Optional<Integer> leastSuspicion(Instant now) {
    wantedUntil.values().removeIf(now::isAfter);
    return wantedUntil.keySet().stream().findFirst().map(it -> it + wasteful(now));
  }

  /**
   * Says whether xTs with this suspicion may run. The {@code least} suspected on a rollup always
   * may. Each further step needs a fuller bucket, so the worst cannot use up the time of the
   * others.
   */
  boolean hasTimeFor(int suspicion, Map<ChainId, Integer> least, Instant now) {
    var own = suspicion + wasteful(now);
    return chains.stream()
        .allMatch(chain -> {
          var steps = own - least.getOrDefault(chain, own);
          return steps <= 0
              || rollups.get(chain).suspects.holds(Math.min(1, (steps - 1) / 2.0), now);
        });
  }

  /** Begins a turn, unless the group must wait for an announcement or for the next block. */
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
    var time = Collections.max(List.of(Duration.between(now, votesUntil), LEAST_TIME));
    var timestamp = next.stream().mapToLong(it -> it.block().timestamp()).max().orElseThrow();
    var draft = bases.values().stream().flatMap(base -> base.draft().stream()).toList();
    var draftGas = draft.stream().mapToLong(it -> LegBudget.gasLimitOf(it.transactions())).sum();
    var alive = ready.stream().filter(xt -> xt.stored.expiresAt().getEpochSecond() >= timestamp);
    var batch = choose(alive.toList(), pace.allowance(time) - draftGas, !draft.isEmpty(), now);
    if (batch.xts().isEmpty()) {
      return Optional.empty();
    }
    var dueAt = Collections.min(next.stream().map(NextBlock::dueAt).toList());
    // Policy or prices may have changed since an xT's quote. It then waits, and gets no strike.
    if (batch.xts().stream().anyMatch(xt -> !xt.obeys(bases))) {
      ready.stream().filter(xt -> !xt.obeys(bases)).forEach(xt -> xt.screenLater(dueAt, now));
      return plan(ready.stream().filter(xt -> xt.isReady(now)).toList(), slot, now);
    }
    batch.xts().forEach(xt -> xt.sendCallerToTheBack(ready, now));

    waitsSince = Instant.MAX;
    var turn = new Turn(now, time, dueAt, draftGas, batch.isFull());
    var planner = new BundlePlanner(batch.candidates(), bases, turn.votesUntil());
    return Optional.of(new Plan(chains, turn, batch.xts(), planner));
  }

  /**
   * Says whether a rollup will still vote for its next block, or no later block offers more time.
   */
  private boolean comesInTime(ChainId chain, NextBlock next, Slot slot, Instant now) {
    var rollup = rollups.get(chain);
    var left = Duration.between(now, next.votesUntil());
    var least = pace.leastTime(rollup.blockTime());
    if (rollup.draftOf(next.block()).isEmpty()) {
      return left.compareTo(least) >= 0
          || waitsSince.isBefore(next.dueAt().minus(rollup.blockTime()));
    }
    // Each step of a turn runs the draft again. P2 starts nothing behind the xTs of a sealed slot.
    return left.compareTo(least.multipliedBy(2)) >= 0 && rollup.draftedIn().equals(slot);
  }

  /** Takes an xT with a strike alone, or else all that fits. */
  private Batch choose(List<PendingXt> ready, long allowance, boolean hasDraft, Instant now) {
    var struck =
        ready.stream()
            .filter(xt -> xt.strikes > 0 && xt.after.isEmpty())
            .min(Comparator.comparingInt(xt -> xt.strikes));
    if (struck.isPresent() && !hasDraft) {
      return new Batch(List.of(struck.get()), false);
    }
    var others = ready.stream().filter(xt -> xt.strikes == 0).toList();
    var batch = Batch.of(others, strikes, allowance, now);
    var fits = !hasDraft || batch.xts().stream().limit(1).allMatch(xt -> xt.gas <= allowance);
    return fits ? batch : new Batch(List.of(), false);
  }

  /** Takes what the rounds have shown about the xTs, and returns the bundle to offer. */
  Optional<Bundle> planned(Plan plan, Instant now) {
    var planner = plan.planner();
    var seeds = planner.seeds();
    var failed = planner.failed();
    var isLate =
        now.plus(pace.leastTime(blockTime()).dividedBy(2)).isAfter(plan.turn().votesUntil());
    var hasWasted = false;
    for (var xt : plan.xts()) {
      xt.seeds = requireNonNull(seeds.get(xt.id));

      var keepsFailing =
          failed.contains(xt.id) && xt.failedInPlan(plan.turn().dueAt(), isLate, now);
      if (keepsFailing || planner.isLongConversation(xt.id)) {
        strikes.add(xt, now);
        hasWasted = true;
      }
    }
    var bundle = planner.bundle();
    bundle.ifPresent(_ -> pace.planned(planner.gasLimitsOfAFullBlock()));
    if (bundle.isEmpty() && failed.isEmpty()) {
      // The draft has used up what a batcher allows.
      notBefore = plan.turn().dueAt();
    }
    // An offer that misses its block spoils the next one too. On a slow machine every offer is
    // that late, so only every other one is given up.
    var isGivenUp = isLate && lateInARow % 2 == 0;
    if (hasWasted) {
      chargeSuspects(plan.turn().costAt(now), now);
    } else if (isGivenUp) {
      ended(new Ending.Late(Set.of()), plan.turn(), plan.xts(), now);
    }
    return bundle.filter(_ -> !isGivenUp);
  }

  /** Applies the row of the ending. */
  void ended(Ending ending, Turn turn, List<PendingXt> xts, Instant now) {
    var gas = turn.draftGas() + Batch.gasOf(xts);
    switch (ending) {
      case Ending.Committed _ -> {
        pace.grow(turn, gas, blockTime(), now);
        overload.served(xts.size(), now);
        lateInARow = 0;
        xts.forEach(xt -> wantedBy(xt.suspicion, now.plus(ACTIVE_FOR)));
      }
      case Ending.Late(var behind) -> {
        if (xts.size() > 1) {
          pace.shrink(turn, gas);
        }
        overload.served(0, now);
        notBefore = turn.dueAt();
        lateInARow++;
        strikes.late(xts, now);
        // A slow machine makes any bundle late, so there is often no culprit.
        xts.reversed().stream()
            .max(BY_DOUBT)
            .filter(xt -> xt.isHeavy() || xt.strikes > 0 || lateInARow > LATE_BY_CHANCE)
            .ifPresent(xt -> strikes.add(xt, now));
        charge(xts, behind, turn.costAt(now), now);
      }
      case Ending.Spoiled(var culprit, var voters) -> {
        strikes.add(culprit, xts.stream().takeWhile(xt -> !xt.equals(culprit)).toList(), now);
        charge(List.of(culprit), voters, turn.costAt(now), now);
      }
      case Ending.Unavailable(var away) -> {
        notBefore = turn.dueAt();
        charge(xts, away, turn.costAt(now), now);
      }
      case Ending.Interrupted _ -> {}
    }
  }

  /**
   * Charges lost time to the suspects, if they or a new culprit may have caused it. The rollups pay
   * too if there was no suspect before, because a hostile one could blame one good xT after the
   * other.
   *
   * @param behind the rollups that pay; all of the group if it is empty
   */
  void charge(List<PendingXt> causes, Set<ChainId> behind, Duration lost, Instant now) {

    if (causes.stream().allMatch(xt -> xt.suspicion == 0)) {
      (behind.isEmpty() ? chains : behind).forEach(it -> rollups.get(it).waste.take(lost, now));
    }
    if (wasteful(now) > 0 || causes.stream().anyMatch(xt -> xt.suspicion + xt.strikes > 0)) {
      chargeSuspects(lost, now);
    }
  }

  void chargeSuspects(Duration lost, Instant now) {
    chains.forEach(chain -> rollups.get(chain).suspects.take(lost, now));
  }
}
