package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound.SignedLeg;

/** Holds what the queue knows of one rollup's next block, from its sequencer and from the log. */
final class PlannedRollup {

  /** The polling interval for a sequencer whose block is late. */
  private static final Duration POLL = Duration.ofMillis(25);

  private static final Duration AFTER_FAILURE = Duration.ofMillis(250);

  /** A sequencer's announcement of its next block, with times on the queue's clock. */
  record NextBlock(AnnouncedBlock block, Instant requestedAt, Instant votesUntil, Instant dueAt) {}

  /** Limits the time that each tier's xTs may waste on this rollup before they are throttled. */
  private final Map<Tier, TokenBucket> waste = new EnumMap<>(Tier.class);

  /** Limits the time that each tier's throttled xTs may waste on this rollup. */
  private final Map<Tier, TokenBucket> throttledWaste = new EnumMap<>(Tier.class);

  private final ChainId chain;
  private Optional<NextBlock> next = Optional.empty();
  private Instant nextRequestAt = Instant.MIN;
  private Instant requestedAt = Instant.MIN;
  private boolean isRequestPending;
  private boolean hasFailed;
  private long blockSeconds = 1;

  // The block for which an xT last committed. The draft lists the xTs committed for that block.
  private CandidateRef drafted = new CandidateRef(new BlockNumber(0), Hash32.ZERO, Hash32.ZERO);
  private Slot draftedIn = new Slot(0);
  private final List<SignedLeg> draft = new ArrayList<>();

  PlannedRollup(ChainId chain) {
    this.chain = chain;
  }

  /**
   * Estimates a rollup's block time as the longest time that its sequencer has allowed for voting
   * before a block, capped at the vote timeout.
   */
  Duration blockTime() {
    return Duration.ofSeconds(blockSeconds);
  }

  /**
   * Returns the cached attributes of the rollup's next block. Returns empty if they may be stale:
   * both their request and the block's due time precede {@code since}.
   */
  Optional<NextBlock> next(Instant since) {
    return next.filter(it -> since.isBefore(it.dueAt()) || !it.requestedAt().isBefore(since));
  }

  /** Requests the next block from the sequencer when due, unless a request is in flight. */
  void requestNextBlock(DueWork work, Instant now) {
    if (!work.waitsFor(nextRequestAt, now) && !isRequestPending) {
      isRequestPending = true;
      requestedAt = now;
      work.start(new PlanningTask.Announce(chain));
    }
  }

  Instant nextRequestAt() {
    return nextRequestAt;
  }

  void announced(AnnouncedBlock block, Instant respondedAt, Instant now) {
    var dueAt = respondedAt.plus(block.dueIn());
    next =
        Optional.of(new NextBlock(block, requestedAt, respondedAt.plus(block.votesFor()), dueAt));
    nextRequestAt = Collections.max(List.of(dueAt, now.plus(POLL)));
    var seconds = Math.ceilDiv(block.votesFor().toMillis(), 1000);
    blockSeconds = Math.clamp(seconds, blockSeconds, Attempt.TIMEOUT.toSeconds());
    isRequestPending = false;
    hasFailed = false;
  }

  /** Records that the rollup's sequencer, or the node that simulates for it, did not respond. */
  void failed(boolean wasAnnouncement, Instant now) {
    next = Optional.empty();
    nextRequestAt = now.plus(AFTER_FAILURE);
    isRequestPending &= !wasAnnouncement;
    hasFailed = true;
  }

  TokenBucket wasteOf(Tier tier) {
    return waste.computeIfAbsent(tier, _ -> new TokenBucket());
  }

  TokenBucket throttledWasteOf(Tier tier) {
    return throttledWaste.computeIfAbsent(tier, _ -> new TokenBucket());
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** Discards the cached attributes of the rollup's next block, which a vote showed to be stale. */
  void invalidateNext() {
    next = Optional.empty();
    nextRequestAt = Instant.MIN;
  }

  void committed(Bundle bundle, Slot slot, CandidateRef candidate) {
    if (!candidate.parentHash().equals(drafted.parentHash())) {
      draft.clear();
    }
    drafted = candidate;
    draftedIn = slot;
    if (next.filter(it -> !isDrafted(it.block())).isPresent()) {
      invalidateNext();
    }
    var partners = new TreeSet<>(bundle.chains());
    partners.remove(chain);
    for (var index = 0; index < bundle.size(); index++) {
      var xt = bundle.xts().get(index);
      draft.add(
          new SignedLeg(xt.id(), partners, bundle.inboxOf(index, chain), xt.transactionsOn(chain)));
    }
  }

  private boolean isDrafted(AnnouncedBlock block) {
    return block.parent().hash().equals(drafted.parentHash());
  }

  /** Lists the xTs that have committed for this block. */
  List<SignedLeg> draftOf(AnnouncedBlock block) {
    return isDrafted(block) ? List.copyOf(draft) : List.of();
  }

  Slot draftedIn() {
    return draftedIn;
  }

  /** Returns the number of the block that includes, or will include, the last committed xT. */
  BlockNumber lastCommitted() {
    return drafted.number();
  }
}
