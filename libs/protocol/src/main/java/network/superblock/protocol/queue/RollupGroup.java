package network.superblock.protocol.queue;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.planning.BundlePlanner;
import network.superblock.protocol.queue.PlannedRollup.NextBlock;
import network.superblock.protocol.queue.Strikes.Suspicion;
import network.superblock.protocol.scp.LegBudget;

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
          .thenComparing(xt -> xt.suspicion)
          .thenComparingLong(xt -> xt.gas);

  /** A turn that begins, its xTs, and the planner that must now run. */
  record Plan(Turn turn, List<PendingXt> xts, BundlePlanner planner) {}

  final SortedSet<ChainId> chains;
  final Strikes strikes = new Strikes();
  final OverloadDetector overload = new OverloadDetector();

  /** Holds the time that its rollups may still waste together. */
  final TokenBucket waste = PlannedRollup.bucketOfARollup();

  /** Until when xTs with each suspicion count as wanting the rollups. */
  final Map<Suspicion, Instant> activeUntil = new EnumMap<>(Suspicion.class);

  /** Since when it has xTs that are ready, and no turn. */
  Instant waitsSince = Instant.MAX;

  Instant notBefore = Instant.MIN;

  private final PlannedRollups rollups;
  private final Pace pace = new Pace();
  private int lateInARow;

  /** The parents of the blocks for which the group came too late since its last turn. */
  private final Map<ChainId, Hash32> skipped = new HashMap<>();

  /**
   * The xTs that stood before the last culprit. One of them may be the true cause, so they run next
   * without new victims.
   */
  private List<PendingXt> prefix = List.of();

  RollupGroup(SortedSet<ChainId> chains, PlannedRollups rollups) {
    this.chains = chains;
    this.rollups = rollups;
  }

  /** Returns the block time of its slowest rollup. */
  Duration blockTime() {
    return Collections.max(chains.stream().map(it -> rollups.get(it).blockTime()).toList());
  }

  /** Says whether the group, or one of its rollups, has used up its part of the time. */
  boolean hasWastedTooMuch(Instant now) {
    return !waste.holds(0, now)
        || !chains.stream().allMatch(it -> rollups.get(it).waste.holds(0, now));
  }

  /**
   * Says whether xTs with this suspicion have time left. The worse ones cannot use up the others'
   * time.
   */
  boolean hasTimeFor(Suspicion suspicion, Instant now) {
    var level =
        switch (suspicion) {
          case NONE -> Double.NEGATIVE_INFINITY;
          case LIKE_A_CULPRIT -> 0;
          case ONE_STRIKE -> 0.5;
          case MORE_STRIKES -> 1;
        };
    return chains.stream().allMatch(it -> rollups.get(it).suspects.holds(level, now));
  }

  /** Begins a turn, unless the group must wait for an announcement or for the next block. */
  Optional<Plan> plan(List<PendingXt> ready, Slot slot, Instant now) {
    var blocks = rollups.nextBlocks(chains, waitsSince, now);
    var bases = new TreeMap<ChainId, BundlePlanner.Base>();
    blocks.forEach((on, it) ->
        bases.put(on, new BundlePlanner.Base(it.block(), rollups.get(on).draftOf(it.block()))));
    if (blocks.isEmpty() || !comesInTime(blocks, slot, now)) {
      return Optional.empty();
    }
    var next = blocks.values();
    var votesUntil = Collections.min(next.stream().map(NextBlock::votesUntil).toList());
    var time = Collections.max(List.of(Duration.between(now, votesUntil), LEAST_TIME));
    var timestamp = next.stream().mapToLong(it -> it.block().timestamp()).max().orElseThrow();
    var draft = bases.values().stream().flatMap(base -> base.draft().stream()).toList();
    var draftGas = draft.stream().mapToLong(it -> LegBudget.gasLimitOf(it.transactions())).sum();
    var batch =
        choose(
            ready.stream().filter(xt -> xt.expiresAt().getEpochSecond() >= timestamp).toList(),
            pace.allowance(time) - draftGas,
            !draft.isEmpty());
    if (batch.xts().isEmpty()) {
      return Optional.empty();
    }
    batch.xts().forEach(xt -> xt.sendCallerToTheBack(ready, now));
    prefix = List.of();
    skipped.clear();
    waitsSince = Instant.MAX;
    var dueAt = Collections.min(next.stream().map(NextBlock::dueAt).toList());
    var parents = Set.copyOf(next.stream().map(it -> it.block().parent().hash()).toList());
    var stopAt = now.plus(time.multipliedBy(2).dividedBy(3));
    return Optional.of(
        new Plan(
            new Turn(now, time, dueAt, parents, draftGas, batch.isFull()),
            batch.xts(),
            new BundlePlanner(batch.candidates(), bases, stopAt)));
  }

  /**
   * Says whether each rollup will still vote for its next block. A group waits for one block of a
   * rollup at most, because no later one without a draft offers more time.
   */
  private boolean comesInTime(SortedMap<ChainId, NextBlock> blocks, Slot slot, Instant now) {
    var isInTime = true;
    for (var chain : chains) {
      var next = requireNonNull(blocks.get(chain));
      var hasDraft = !rollups.get(chain).draftOf(next.block()).isEmpty();
      var least = pace.leastTime(rollups.get(chain).blockTime());
      // Each step of a turn runs the draft again, so it can take twice as long.
      var votedAt = now.plus(hasDraft ? least.multipliedBy(2) : least);
      // P2 starts nothing behind the xTs of a sealed slot.
      if (votedAt.isAfter(next.votesUntil())
          || (hasDraft && !rollups.get(chain).draftedIn().equals(slot))) {
        var parent = next.block().parent().hash();
        isInTime &= !skipped.computeIfAbsent(chain, _ -> parent).equals(parent) && !hasDraft;
      }
    }
    return isInTime;
  }

  /** Takes the last turn's prefix, or else an xT with a strike alone, or else all that fits. */
  private Batch choose(List<PendingXt> ready, long allowance, boolean hasDraft) {
    var batch = Batch.of(ready.stream().filter(prefix::contains).toList(), allowance);
    if (batch.xts().isEmpty()) {
      var struck =
          ready.stream()
              .filter(xt -> xt.strikes > 0 && xt.after.isEmpty())
              .min(Comparator.comparingInt(xt -> xt.strikes));
      if (struck.isPresent() && !hasDraft) {
        return new Batch(List.of(struck.get()), false);
      }
      batch = Batch.of(ready.stream().filter(xt -> xt.strikes == 0).toList(), allowance);
    }
    var fits = !hasDraft || batch.xts().stream().limit(1).allMatch(xt -> xt.gas <= allowance);
    return fits ? batch : new Batch(List.of(), false);
  }

  /** Takes what the rounds have shown about the xTs, and returns the bundle to offer. */
  Optional<Bundle> planned(Plan plan, Instant now) {
    var planner = plan.planner();
    var seeds = planner.seeds();
    var failed = planner.failed();
    var hasWasted = false;
    for (var xt : plan.xts()) {
      xt.seeds = requireNonNull(seeds.get(xt.id));
      var hasFailed = failed.contains(xt.id);
      var keepsFailing = hasFailed && xt.failedInPlan(plan.turn().dueAt(), now);
      if (keepsFailing || planner.isLongConversation(xt.id)) {
        strikes.add(xt, now);
        hasWasted |= hasFailed;
      }
    }
    if (hasWasted) {
      // The rest of this bundle may be late through no fault of its own.
      lateInARow = 0;
      chargeSuspects(plan.turn(), now);
    }
    var bundle = planner.bundle();
    bundle.ifPresent(_ -> pace.planned(planner.gasLimitsOfAFullBlock()));
    // An offer that misses its block spoils the next one too. On a slow machine every offer is
    // that late, so only every other one is given up.
    var votedAt = now.plus(pace.leastTime(blockTime()).dividedBy(2));
    if (bundle.isPresent() && votedAt.isAfter(plan.turn().votesUntil()) && lateInARow % 2 == 0) {
      ended(new Ending.Late(Set.of()), plan.turn(), plan.xts(), now);
      return Optional.empty();
    }
    return bundle;
  }

  /** Applies the row of the ending. */
  void ended(Ending ending, Turn turn, List<PendingXt> xts, Instant now) {
    var gas = turn.draftGas() + Batch.gasOf(xts);
    switch (ending) {
      case Ending.InTime _ -> {
        pace.grow(turn, gas, now);
        committed(turn, xts, now);
      }
      case Ending.Delayed _ -> {
        pace.ease(turn);
        committed(turn, xts, now);
      }
      case Ending.Late(var behind) -> {
        if (xts.size() > 1) {
          pace.shrink(turn, gas);
        }
        overload.served(0, now);
        notBefore = turn.dueAt();
        lateInARow++;
        slowest(xts).ifPresent(xt -> strikes.add(xt, now));
        charge(xts, behind, turn, now);
      }
      case Ending.Spoiled(var culprit, var voters) -> {
        prefix = xts.subList(0, xts.indexOf(culprit));
        strikes.add(culprit, now);
        charge(List.of(culprit), voters, turn, now);
      }
      case Ending.Unavailable(var away) -> {
        notBefore = turn.dueAt();
        charge(xts, away, turn, now);
      }
      case Ending.Interrupted _ -> {}
    }
  }

  private void committed(Turn turn, List<PendingXt> xts, Instant now) {
    lateInARow = 0;
    overload.served(xts.size(), now);
    xts.forEach(xt -> activeUntil.put(xt.suspicion, now.plus(ACTIVE_FOR)));
    if (xts.stream().anyMatch(xt -> xt.strikes > 0)) {
      chargeSuspects(turn, now);
    }
  }

  /**
   * Finds the xT that may have made a turn late by itself. A slow machine makes any bundle late, so
   * there is often none.
   */
  private Optional<PendingXt> slowest(List<PendingXt> xts) {
    return xts.reversed().stream()
        .max(BY_DOUBT)
        .filter(xt -> xt.isHeavy() || xt.strikes > 0 || lateInARow > LATE_BY_CHANCE);
  }

  /**
   * Charges a lost turn to the suspects among its possible causes. The rollups pay if there was
   * none before, because a hostile one could blame one good xT after the other.
   */
  private void charge(List<PendingXt> causes, Set<ChainId> behind, Turn turn, Instant now) {
    var hadSuspects = causes.stream().anyMatch(xt -> xt.suspicion != Suspicion.NONE);
    if (hadSuspects || causes.stream().anyMatch(xt -> xt.strikes > 0)) {
      chargeSuspects(turn, now);
    }
    if (!hadSuspects) {
      waste.take(turn.costAt(now), now);
      behind.forEach(chain -> rollups.get(chain).waste.take(turn.costAt(now), now));
    }
  }

  private void chargeSuspects(Turn turn, Instant now) {
    var cost = turn.costAt(Collections.max(List.of(now, notBefore)));
    chains.forEach(chain -> rollups.get(chain).suspects.take(cost, now));
  }
}
