package network.superblock.protocol.slot;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.Decision.AbortReason;
import network.superblock.protocol.message.RollupLedger;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.VoteRefusal;

/**
 * Learns how many xTs each group of rollups gets through within the SCP timer, and which xTs
 * conflict. This only affects speed, so it is not in the log, and a new leader learns it again. See
 * docs/protocol.md, "Bundles".
 */
final class BundleSizes {

  private static final int FIRST_SIZE = 16;
  private static final int GROUPS_KEPT = 10_000;
  private static final int CONFLICTS_KEPT = 10_000;

  private final SlotRules rules;
  private final SequencedMap<Set<ChainId>, Integer> limits = new LinkedHashMap<>();
  private final Map<InstanceId, Instant> starts = new HashMap<>();
  private final SequencedSet<XtId> conflicted = new LinkedHashSet<>();

  /** For each rollup whose draft was found full, the last bundle of that draft. */
  private final Map<ChainId, InstanceId> fullDrafts = new HashMap<>();

  BundleSizes(SlotRules rules) {
    this.rules = rules;
  }

  int limitOf(Set<ChainId> group) {
    return Math.min(limits.getOrDefault(group, FIRST_SIZE), rules.maxBundleSize());
  }

  /** Whether the rollup has no room for xTs until its next block. */
  boolean isFull(ChainId chain, RollupLedger rollup) {
    var last = fullDrafts.get(chain);
    return last != null && rollup.outstanding().containsKey(last);
  }

  boolean hasConflicted(XtId xt) {
    return conflicted.contains(xt);
  }

  void started(InstanceId instance, Instant now) {
    starts.put(instance, now);
  }

  void decided(StartSc start, Decision decision, LedgerState ledger, Instant now) {
    var startedAt = starts.remove(start.instance());
    noteConflicts(start.bundle(), decision);
    if (startedAt == null || notesFullDraft(decision, ledger) || start.bundle().inTurn()) return;
    var group = start.bundle().chains();
    limits.putLast(
        group,
        next(limitOf(group), start.bundle().size(), decision, Duration.between(startedAt, now)));
    if (limits.size() > GROUPS_KEPT) limits.pollFirstEntry();
  }

  /** If a bundle fails in turn, its xTs run alone, so that bad ones cannot hold up the others. */
  private void noteConflicts(Bundle bundle, Decision decision) {
    if (decision instanceof Decision.Abort(AbortReason.CutOff _, _)) return;
    if (!conflicted.isEmpty()) bundle.ids().forEach(conflicted::remove);
    if (!bundle.inTurn()
        && decision instanceof Decision.Abort(AbortReason.VotedDown(_, var why), var blamed)
        && why.cause() == VoteRefusal.Cause.HEAD_MOVED) conflicted.addAll(blamed);
    while (conflicted.size() > CONFLICTS_KEPT) conflicted.removeFirst();
  }

  private boolean notesFullDraft(Decision decision, LedgerState ledger) {
    if (!(decision instanceof Decision.Abort(AbortReason.VotedDown(var chain, var why), _))
        || why.cause() != VoteRefusal.Cause.BLOCK_FULL) return false;
    var draft = requireNonNull(ledger.rollups().get(chain)).outstanding();
    if (!draft.isEmpty()) fullDrafts.put(chain, draft.lastKey());
    return !draft.isEmpty();
  }

  private int next(int limit, int size, Decision decision, Duration took) {
    var timer = rules.schedule().scpTimer();
    return switch (decision) {
      case Decision.Commit _ when took.compareTo(timer.dividedBy(2)) < 0 ->
          Math.max(limit, size + Math.ceilDiv(size, 2));
      case Decision.Commit _
          when took.compareTo(timer.multipliedBy(3).dividedBy(4)) > 0 && size > 1 ->
          Math.max(size * 3 / 4, limit / 2);
      case Decision.Abort(AbortReason.CutOff _, _) -> limit;
      // Halving also finds an xT that spoils bundles without being blamed: in the end it runs
      // alone.
      case Decision.Abort abort when abort.blamed().isEmpty() && size > 1 -> size / 2;
      case Decision.Commit _, Decision.Abort _ -> limit;
    };
  }
}
