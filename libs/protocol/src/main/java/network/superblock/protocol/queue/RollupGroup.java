package network.superblock.protocol.queue;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.BundlePlanner;
import network.superblock.protocol.queue.PendingXt.Screening;
import network.superblock.protocol.queue.PlannedRollup.NextBlock;
import network.superblock.protocol.scp.LegBudget;

/**
 * The rollups that some xTs name together. It chooses the xTs of their next plan, and learns from
 * how each plan has ended. See docs/policy/order.md, "Bundles", and docs/policy/credit.md, "Waste".
 */
final class RollupGroup {

  /** A plan that comes too late for its block is sized as if it had this long. */
  private static final Duration LEAST_TIME = Duration.ofMillis(200);

  /**
   * The time from the start of a plan to its decision.
   *
   * @param time how long its rollups would still vote when it began
   * @param dueAt when the first of their blocks is due
   * @param parents the parents of these blocks
   * @param isFull whether the allowance has kept an xT out
   */
  record Turn(
      Instant beganAt,
      Duration time,
      Instant dueAt,
      Set<Hash32> parents,
      long draftGas,
      boolean isFull) {

    /** Stands for a turn that an earlier leader of the queue has begun. */
    static Turn inherited(Instant now) {
      return new Turn(now, BackOff.PATIENCE, now, Set.of(), 0, false);
    }

    Instant votesUntil() {
      return beganAt.plus(time);
    }

    /** Returns its length so far. A leader that was paused must not charge its own delay. */
    Duration lengthAt(Instant now) {
      var most = 2 * BackOff.PATIENCE.toMillis();
      return Duration.ofMillis(Math.clamp(Duration.between(beganAt, now).toMillis(), 0, most));
    }

    /** Returns what its failure costs: also the rest of its block, if no such turn fits there. */
    Duration wasteAt(Instant now) {
      var fitsAgain = now.plus(lengthAt(now)).isBefore(votesUntil());
      return lengthAt(fitsAgain ? now : Collections.max(List.of(now, dueAt)));
    }
  }

  /** A turn that begins, and the planner that must now run. */
  record Plan(Turn turn, BundlePlanner planner) {}

  final SortedSet<ChainId> chains;

  /** Since when it has xTs that are ready, and no turn. */
  Instant waitsSince = Instant.MAX;

  /** Since when it has reserved rollups that are all free, without being able to start. */
  Instant holdsSince = Instant.MAX;

  /**
   * It counts as behind for a short time after a turn that came too late or had no room for all
   * xTs. A rollup that stays away must not keep its partners in that state.
   */
  Instant behindUntil = Instant.MIN;

  Instant notBefore = Instant.MIN;
  Instant committedAt = Instant.MIN;
  Instant coveredCommittedAt = Instant.MIN;

  private final PlannedRollups rollups;
  private final BackOff backOff;
  private final Pace pace = new Pace();

  /** The parents of the blocks for which the group came too late since its last turn. */
  private final Map<ChainId, Hash32> skipped = new HashMap<>();

  /**
   * The xTs that stood before the last one that left a plan. One of them may have caused that, so
   * the next plan takes only them. Otherwise it could make a suspect of one xT after the other.
   * Those of a paused tail stay here, or each new culprit behind them would keep them out again.
   */
  private Set<PendingXt> prefix = new HashSet<>();

  private boolean hasGivenUp;
  private Instant offeredAt = Instant.EPOCH;

  RollupGroup(SortedSet<ChainId> chains, PlannedRollups rollups, BackOff backOff) {
    this.chains = chains;
    this.rollups = rollups;
    this.backOff = backOff;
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
            !draft.isEmpty(),
            now);
    if (batch.xts().isEmpty()) {
      return Optional.empty();
    }
    ready.forEach(prefix::remove);
    skipped.clear();
    waitsSince = Instant.MAX;
    var dueAt = Collections.min(next.stream().map(NextBlock::dueAt).toList());
    var parents = Set.copyOf(next.stream().map(it -> it.block().parent().hash()).toList());
    var stopAt = now.plus(time.multipliedBy(2).dividedBy(3));
    return Optional.of(
        new Plan(
            new Turn(now, time, dueAt, parents, draftGas, batch.isFull()),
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
      // P2 starts nothing behind the xTs of a sealed slot.
      if (now.plus(pace.leastTime()).isAfter(next.votesUntil())
          || (hasDraft && !rollups.get(chain).draftedIn().equals(slot))) {
        var parent = next.block().parent().hash();
        isInTime &= !skipped.computeIfAbsent(chain, _ -> parent).equals(parent) && !hasDraft;
      }
    }
    return isInTime;
  }

  /** Takes the last plan's prefix, or else a suspect alone, or else all that fits. */
  private Batch choose(List<PendingXt> ready, long allowance, boolean hasDraft, Instant now) {
    var others = ready.stream().filter(xt -> !xt.isSuspect()).toList();
    var batch = Batch.of(others.stream().filter(prefix::contains).toList(), allowance);
    if (batch.xts().isEmpty()) {
      var suspect = ready.stream().filter(xt -> xt.isSuspect() && xt.after.isEmpty()).findFirst();
      if (suspect.isPresent() && !hasDraft) {
        backOff.chargeTail(chains, pace.leastTime(), now);
        return new Batch(List.of(suspect.get()), false);
      }
      batch = Batch.of(others, allowance);
    }
    var fits = !hasDraft || batch.xts().stream().limit(1).allMatch(xt -> xt.gas <= allowance);
    return fits ? batch : new Batch(List.of(), false);
  }

  /** Takes what the rounds have shown about the xTs, and returns the bundle to offer. */
  Optional<Bundle> planned(Turn turn, BundlePlanner planner, XtWindow window, Instant now) {
    var seeds = planner.seeds();
    seeds.forEach((id, messages) -> window.recall(id).ifPresent(xt -> xt.seeds = messages));
    planner.unsettled().flatMap(window::recall).ifPresent(PendingXt::missed);
    for (var xt : window.recall(planner.failed())) {
      if (xt.isTail()) {
        backOff.chargeTail(chains, turn.lengthAt(now).dividedBy(seeds.size()), now);
      }
      // An xT that works alone has failed for its neighbours, which stay until the next block.
      if (xt.screening == Screening.PASSED) {
        xt.missedUntil(turn.dueAt());
      }
      xt.needsScreening(now);
    }
    // A planning node that answers each round just in time holds the rollups, too.
    if (now.isAfter(turn.votesUntil())) {
      backOff.charge(new BackOff.Rollups(chains), turn.wasteAt(now), now);
    }
    var bundle = planner.bundle();
    bundle.ifPresent(_ -> pace.planned(planner.gasLimitsOfAFullBlock()));
    // An offer that misses its block may spoil the next one too. On a slow machine every offer is
    // that late, so only every other plan is given up.
    hasGivenUp =
        bundle.isPresent() && !hasGivenUp && now.plus(pace.timeToVote()).isAfter(turn.votesUntil());
    if (!hasGivenUp) {
      offeredAt = now;
      return bundle;
    }
    behindUntil = now.plus(BackOff.PATIENCE);
    chargeTailFor(window.recall(bundle.orElseThrow().ids()), turn, now);
    return Optional.empty();
  }

  /**
   * Takes a plan that a planning node did not finish. One of its xTs may be too slow for the node,
   * so it counts as a late bundle, and its tail must pass a screening before the next plan.
   */
  void unanswered(Turn turn, List<PendingXt> xts, Instant now) {
    chargeTailFor(xts, turn, now);
    lostForItsSize(turn, xts, now);
    xts.stream().filter(PendingXt::isTail).forEach(xt -> xt.screenLater(now, now));
  }

  /** Charges the tail for a wasted turn, if one of the possible culprits stands there. */
  private void chargeTailFor(List<PendingXt> xts, Turn turn, Instant now) {
    if (xts.stream().anyMatch(PendingXt::isTail)) {
      backOff.chargeTail(chains, turn.wasteAt(now), now);
    }
  }

  /**
   * Charges a wasted turn to the xTs that have spoiled it, by failing or by leaving. The tail pays
   * for covered culprits too, or an attacker would get both parties' shares.
   */
  void chargeCulprits(List<PendingXt> culprits, Turn turn, Instant now) {
    if (!culprits.isEmpty()) {
      backOff.chargeTail(chains, turn.wasteAt(now), now);
    }
    if (!culprits.stream().allMatch(PendingXt::isTail)) {
      backOff.charge(new BackOff.Covered(chains), turn.lengthAt(now), now);
    }
  }

  void committed(Turn turn, List<PendingXt> xts, Decision.Commit commit, Instant now) {
    var gas = turn.draftGas() + Batch.gasOf(xts);
    var parents = commit.votes().values().stream().map(it -> it.ballot().candidate().parentHash());
    if (parents.allMatch(turn.parents()::contains)) {
      pace.committed(gas, turn, offeredAt, now);
    } else if (turn.isFull()) {
      pace.cameLate(gas, turn.time());
    }
    behindUntil = turn.isFull() ? now.plus(BackOff.PATIENCE) : now;
    committedAt = now;
    if (!xts.stream().allMatch(PendingXt::isTail)) {
      coveredCommittedAt = now;
    }
  }

  void aborted(Turn turn, List<PendingXt> xts, Decision.Abort abort, Instant now) {
    var reason = abort.reason();
    var voters = rollupsBehind(reason);
    if (voters.isEmpty()) {
      return;
    }
    var isStale = hasCause(reason, VoteRefusal.Cause.STALE_PLAN);
    // A plan that has missed its block fails at the first xT that reads a busy contract, and that
    // says nothing about who has made it late.
    var isLate = isStale && now.isAfter(turn.dueAt());
    var isLoneAndStale = isStale && xts.size() == 1;
    var blamed =
        xts.stream()
            .filter(xt -> !isLate && (isLoneAndStale || abort.blamed().contains(xt.id)))
            .toList();
    if (blamed.isEmpty()) {
      chargeTailFor(xts, turn, now);
    } else {
      chargeCulprits(blamed, turn, now);
    }
    if (blamed.stream().noneMatch(PendingXt::isTail)) {
      voters.forEach(on -> backOff.charge(new BackOff.Rollups(Set.of(on)), turn.wasteAt(now), now));
    }
    if (isStale) {
      voters.forEach(chain -> rollups.get(chain).forgetNext());
    }
    if (!blamed.isEmpty()) {
      blame(turn, xts, blamed, isStale);
    } else if (reason.mayRunAgain() || xts.size() > 1) {
      // Nothing will have changed before the next block.
      notBefore = turn.dueAt();
      if (!hasCause(reason, VoteRefusal.Cause.RECOVERING)) {
        // These 0s use up no attempt, so one slow xT could hold the tail until its deadline.
        heaviestOf(xts)
            .filter(xt -> xt.isTail() && (isStale || xts.size() > 1))
            .ifPresent(xt -> xt.planLater(now));
        lostForItsSize(turn, xts, now);
      }
    }
  }

  private void lostForItsSize(Turn turn, List<PendingXt> xts, Instant now) {
    behindUntil = now.plus(BackOff.PATIENCE);
    // A tail that pauses makes the next bundle smaller already. If it could also take the covered
    // xTs' room, they would lose far more than the tail's share of the time.
    var covered = xts.stream().filter(xt -> !xt.isTail()).toList();
    var losesItsTail = covered.size() < xts.size() && backOff.isTailPaused(chains, now);
    var kept = losesItsTail ? Batch.allowanceFor(covered) : 0;
    pace.lost(turn.draftGas() + Batch.gasOf(xts), kept, turn.time());
    heaviestOf(xts).ifPresent(PendingXt::moveToTail);
  }

  private static Optional<PendingXt> heaviestOf(List<PendingXt> xts) {
    return xts.reversed().stream().max(Comparator.comparingLong(xt -> xt.gas));
  }

  private void blame(Turn turn, List<PendingXt> xts, List<PendingXt> blamed, boolean isStale) {
    if (!isStale) {
      prefix = new HashSet<>(xts.subList(0, xts.indexOf(blamed.getFirst())));
    }
    for (var xt : blamed) {
      // A draft can run otherwise in a plan than in its block, and then fails all xTs behind it.
      if (isStale || (turn.draftGas() > 0 && !xt.isTail())) {
        xt.missedUntil(turn.dueAt());
      } else {
        xt.suspect();
      }
    }
  }

  private static Set<ChainId> rollupsBehind(AbortReason reason) {
    return switch (reason) {
      case AbortReason.VotedDown it -> Set.of(it.chain());
      case AbortReason.CandidateRejected it -> Set.of(it.chain());
      case AbortReason.TimedOut it -> it.silent();
      case AbortReason.MailboxMismatch it -> new TreeSet<>(List.of(it.one(), it.other()));
      case AbortReason.RootsDiffer _, AbortReason.CutOff _, AbortReason.LeaderChanged _ -> Set.of();
    };
  }

  private static boolean hasCause(AbortReason reason, VoteRefusal.Cause cause) {
    return reason instanceof AbortReason.VotedDown(_, var why) && why.cause() == cause;
  }
}
