package network.superblock.protocol.slot.scheduling;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.ScpLeader;
import network.superblock.protocol.slot.ledger.LedgerState;

/**
 * Learns how many xTs each group of rollups gets through within the SCP timer, and which xTs
 * conflict. This only affects speed, so it is not in the log, and a new leader learns it again. See
 * docs/protocol.md, "Bundles".
 */
public final class BundleHistory {

  private static final int FIRST_SIZE = 16;
  private static final int GROUPS_KEPT = 10_000;
  private static final int CONFLICTS_KEPT = 10_000;

  /** A group's size limit does not grow for this long after a larger bundle overfilled a block. */
  private static final Duration GROWTH_PAUSE = Duration.ofSeconds(30);

  /** It does not grow for this long after a lost vote, since each probe may cost a whole block. */
  private static final Duration LOSS_PAUSE = Duration.ofSeconds(6);

  /** After a lost vote it grows in small steps for this long, like TCP's congestion window. */
  private static final Duration CAUTION = Duration.ofSeconds(30);

  /**
   * Holds the size limit of a group of rollups and the speed of its last large bundle.
   *
   * @param cautiousUntil until when the limit grows only in small steps
   * @param committed the size of its last large bundle that committed
   * @param timePerXt how long each xT of that bundle took
   */
  private record BundleLimit(
      int limit, Instant growsFrom, Instant cautiousUntil, int committed, Duration timePerXt) {
    static final BundleLimit UNKNOWN =
        new BundleLimit(FIRST_SIZE, Instant.MIN, Instant.MIN, 0, Duration.ZERO);

    BundleLimit limitedTo(int next) {
      return new BundleLimit(next, growsFrom, cautiousUntil, committed, timePerXt);
    }

    BundleLimit pausedUntil(Instant time) {
      return new BundleLimit(limit, time, cautiousUntil, committed, timePerXt);
    }

    BundleLimit cautiousFrom(Instant now) {
      return new BundleLimit(limit, growsFrom, now.plus(CAUTION), committed, timePerXt);
    }
  }

  /** Each lane has its own limit, so that failing newcomers do not shrink the others' bundles. */
  private record Group(Set<ChainId> chains, Lane lane) {}

  private record Run(Lane lane, Instant startedAt) {}

  private final SlotRules rules;
  private final SequencedMap<Group, BundleLimit> limits = new LinkedHashMap<>();
  private final Map<InstanceId, Run> starts = new HashMap<>();
  private final SequencedSet<XtId> conflicted = new LinkedHashSet<>();

  /** The xTs that have failed alone for a reason that may be their own, and may run again. */
  private final SequencedSet<XtId> suspects = new LinkedHashSet<>();

  /** For each rollup whose draft was found full, the last bundle of that draft. */
  private final Map<ChainId, InstanceId> fullDrafts = new HashMap<>();

  public BundleHistory(SlotRules rules) {
    this.rules = rules;
  }

  /** Returns the largest bundle for these rollups that is likely to be decided before the seal. */
  int limitOf(Set<ChainId> chains, Lane lane, Slot slot, Instant now) {
    var known = known(new Group(chains, lane));
    var limit = Math.min(known.limit(), rules.maxBundleSize());
    if (!known.timePerXt().isPositive()) {
      return limit;
    }
    var left = Duration.between(now, rules.schedule().cutoverOf(slot).minus(rules.sealGrace()));
    return Math.clamp(left.dividedBy(known.timePerXt()), 1, limit);
  }

  /** A lane starts with the limit of the lane below, from which its signers have come. */
  private BundleLimit known(Group group) {
    var known = limits.get(group);
    if (known != null) {
      return known;
    }
    return Stream.of(Lane.values())
        .filter(lane -> lane.isBelow(group.lane()))
        .map(lane -> limits.getOrDefault(new Group(group.chains(), lane), BundleLimit.UNKNOWN))
        .filter(below -> below.limit() > FIRST_SIZE)
        .max(Comparator.comparingInt(BundleLimit::limit))
        .orElse(BundleLimit.UNKNOWN);
  }

  /** Whether the rollup has no room for xTs until its next block. */
  boolean isFull(ChainId chain, RollupLedger rollup) {
    var last = fullDrafts.get(chain);
    return last != null && rollup.outstanding().containsKey(last);
  }

  boolean hasConflicted(XtId xt) {
    return conflicted.contains(xt);
  }

  /** Whether the xT would probably spoil a bundle. An overload or an outage makes no suspect. */
  boolean isSuspect(XtId xt) {
    return suspects.contains(xt);
  }

  public void started(InstanceId instance, Lane lane, Instant now) {
    starts.put(instance, new Run(lane, now));
  }

  public void decided(
      StartSc start, ScpLeader voting, Decision decision, LedgerState ledger, Instant now) {
    var run = starts.remove(start.instance());
    noteConflicts(start.bundle(), decision);
    noteSuspect(start.bundle(), decision);
    if (run == null || notesFullDraft(decision, ledger) || start.bundle().inTurn()) {
      return;
    }
    var group = new Group(start.bundle().chains(), run.lane());
    var known = known(group);
    var size = start.bundle().size();
    var took = Duration.between(run.startedAt(), now);
    // A bundle that is quick or far below the limit lost its vote by starting late in a block.
    var isTooLarge =
        voting.hasLostAVote()
            && took.compareTo(rules.schedule().scpTimer().dividedBy(2)) >= 0
            && 2 * size > Math.min(known.limit(), rules.maxBundleSize());
    if (isTooLarge) {
      known = known.cautiousFrom(now);
    }
    limits.putLast(
        group,
        switch (decision) {
          case Decision.Commit _ when isTooLarge ->
              known
                  .limitedTo(Math.max(1, size - Math.ceilDiv(size, 8)))
                  .pausedUntil(now.plus(LOSS_PAUSE));
          case Decision.Commit _ -> afterCommit(known, size, took, now);
          case Decision.Abort abort -> afterAbort(known, size, abort, now);
        });
    if (limits.size() > GROUPS_KEPT) {
      limits.pollFirstEntry();
    }
  }

  /** Marks conflicting xTs to run in turn. One that fails in turn too is unmarked again. */
  private void noteConflicts(Bundle bundle, Decision decision) {
    if (decision instanceof Decision.Abort(AbortReason.CutOff _, _)) {
      return;
    }
    if (!conflicted.isEmpty()) {
      bundle.ids().forEach(conflicted::remove);
    }
    if (!bundle.inTurn()
        && decision instanceof Decision.Abort(AbortReason.VotedDown(_, var why), var blamed)
        && why.cause() == VoteRefusal.Cause.HEAD_MOVED) {
      conflicted.addAll(blamed);
    }
    while (conflicted.size() > CONFLICTS_KEPT) {
      conflicted.removeFirst();
    }
  }

  private void noteSuspect(Bundle bundle, Decision decision) {
    if (bundle.size() == 1
        && decision instanceof Decision.Abort(var reason, _)
        && reason.mayRunAgain()
        && mayBeOwnFault(reason)) {
      suspects.addLast(bundle.firstId());
    }
    if (suspects.size() > CONFLICTS_KEPT) {
      suspects.removeFirst();
    }
  }

  private static boolean mayBeOwnFault(AbortReason reason) {
    return switch (reason) {
      case AbortReason.VotedDown(_, var why) -> why.cause() != VoteRefusal.Cause.RECOVERING;
      case AbortReason.TimedOut timeout -> timeout.isOwnFault();
      case AbortReason.MailboxMismatch _, AbortReason.CandidateRejected _ -> true;
      case AbortReason.RootsDiffer _, AbortReason.CutOff _, AbortReason.LeaderChanged _ -> false;
    };
  }

  private boolean notesFullDraft(Decision decision, LedgerState ledger) {
    if (!(decision instanceof Decision.Abort(AbortReason.VotedDown(var chain, var why), _))
        || why.cause() != VoteRefusal.Cause.BLOCK_FULL) {
      return false;
    }
    var draft = requireNonNull(ledger.rollups().get(chain)).outstanding();
    if (!draft.isEmpty()) {
      fullDrafts.put(chain, draft.lastKey());
    }
    return !draft.isEmpty();
  }

  private BundleLimit afterCommit(BundleLimit known, int size, Duration took, Instant now) {
    var timer = rules.schedule().scpTimer();
    var limit = Math.min(known.limit(), rules.maxBundleSize());
    if (took.compareTo(timer.dividedBy(2)) < 0 && !now.isBefore(known.growsFrom())) {
      var step = Math.ceilDiv(size, now.isBefore(known.cautiousUntil()) ? 16 : 2);
      limit = Math.max(limit, size + step);
    }
    if (took.compareTo(timer.multipliedBy(3).dividedBy(4)) > 0 && size > 1) {
      limit = Math.max(size * 3 / 4, limit / 2);
    }
    // A small bundle spends most of its time on round trips, so it says little about a large one.
    if (size < FIRST_SIZE) {
      return known.limitedTo(limit);
    }
    return new BundleLimit(
        limit, known.growsFrom(), known.cautiousUntil(), size, took.dividedBy(size));
  }

  private static BundleLimit afterAbort(
      BundleLimit known, int size, Decision.Abort abort, Instant now) {
    if (abort.reason() instanceof AbortReason.CutOff || !abort.blamed().isEmpty() || size == 1) {
      return known;
    }
    var committed = known.committed();
    if (abort.reason() instanceof AbortReason.VotedDown(_, var why)
        && why.cause() == VoteRefusal.Cause.BLOCK_FULL
        && committed >= size / 2
        && committed < size) {
      return known.limitedTo(committed).pausedUntil(now.plus(GROWTH_PAUSE));
    }
    // Halving also finds an xT that spoils bundles without being blamed: in the end it runs alone.
    return known.limitedTo(size / 2);
  }
}
