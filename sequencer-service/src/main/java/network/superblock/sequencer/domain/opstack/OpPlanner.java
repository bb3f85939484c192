package network.superblock.sequencer.domain.opstack;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.api.ClientsBlock;
import network.superblock.sequencer.domain.api.SequencerInput.PayloadRequested;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.chain.NextBlock;
import network.superblock.sequencer.domain.voting.BundleParticipation.Withdrawn;

/** Plans the content of an OP rollup's next block from the outstanding xTs. */
final class OpPlanner {

  private final SequencerRules rules;
  private final NextBlock next;
  private final OpNodeChain chain;
  private List<OwedXts.Source> owed = List.of();
  private Optional<Instant> restoringSince = Optional.empty();
  private Optional<Instant> joinedAt = Optional.empty();

  /**
   * Whether the client's last own block had to be rebuilt. Its mempool then probably still holds
   * the cause, so the next block is built before op-node asks for it.
   */
  private boolean expectsRebuild;

  OpPlanner(SequencerRules rules, NextBlock next, OpNodeChain chain) {
    this.rules = rules;
    this.next = next;
    this.chain = chain;
  }

  /** Records the client's own block for op-node's getPayload, if it was fetched. */
  void noteClientsBlock(Optional<ClientsBlock> block) {
    expectsRebuild = block.filter(it -> !it.isPlain()).isPresent();
  }

  /** Refreshes the snapshot of missing xTs from which the next block is planned. */
  void advance(Instant now) {
    if (chain.isJoined()) {
      joinedAt = joinedAt.or(() -> Optional.of(now));
    }
    // After a restart, the sequencer relies on the publisher to list the xTs lost in earlier
    // reorgs. Stop relying on it once the time limit for restoring xTs (max-restore) has passed.
    if (!isRestoring() && isMaxRestoreOver(joinedAt, now)) {
      chain.owed().stopTrustingPublisher();
    }
    owed = chain.owed().all();
    if (chain.isRewinding() || (chain.isRead() && !owed.isEmpty() && candidate().isEmpty())) {
      restoringSince = restoringSince.or(() -> Optional.of(now));
    } else if (chain.isRead()) {
      restoringSince = Optional.empty();
    }
    chain.owed().expire(hasRestoredTooLong(now));
  }

  boolean isRestoring() {
    return restoringSince.isPresent();
  }

  private boolean hasRestoredTooLong(Instant now) {
    return isMaxRestoreOver(restoringSince, now);
  }

  private boolean isMaxRestoreOver(Optional<Instant> start, Instant now) {
    var limit = rules.op().orElseThrow().maxRestore();
    return start.filter(since -> !now.isBefore(since.plus(limit))).isPresent();
  }

  private Optional<L2Block> candidate() {
    if (owed.size() != 1 || chain.owed().isDropped(owed.getFirst())) {
      return Optional.empty();
    }
    return chain
        .find(owed.getFirst().block())
        .filter(block -> block.parentHash().equals(next.head().hash()))
        .filter(block -> block.includedXts().equals(owed.getFirst().xts()));
  }

  /** Returns whether the draft contains exactly the committed xTs that the chain lacks. */
  boolean isDraftComplete() {
    var xts = owed.stream().flatMap(source -> source.xts().stream()).toList();
    return xts.equals(next.draft().stream().map(xt -> xt.leg().xt()).toList());
  }

  /** Returns whether the chain lacks a committed xT, or an unchecked reorg may have lost one. */
  boolean mayOweXts() {
    return chain.isJoined() && (!chain.isChecked() || !owed.isEmpty());
  }

  /**
   * Chooses the content of the block that op-node last asked to build.
   *
   * @param call op-node's getPayload, if it has arrived
   */
  BlockPlan plan(BlockAttributes job, Optional<PayloadRequested> call, Instant now) {
    if (!mayOweXts() || hasRestoredTooLong(now)) {
      var again = new BlockPlan.WithDraft(job, List.of());
      var fits = call.isEmpty() ? !expectsRebuild : isClientsBlockPlain(call);
      return fits ? new BlockPlan.ClientsOwn() : again;
    }
    if (chain.isRewinding()) {
      return new BlockPlan.Empty(job);
    }
    if (!chain.isChecked() || !chain.isRead()) {
      return new BlockPlan.Unknown();
    }
    var candidate = candidate();
    if (candidate.isEmpty()) {
      return chain
          .owed()
          .repeat(job)
          .<BlockPlan>map(BlockPlan.Restore::new)
          .orElseGet(() -> new BlockPlan.Empty(job));
    }
    if (!isDraftComplete()) {
      return new BlockPlan.Candidate(candidate.get());
    }
    return new BlockPlan.WithDraft(next.attributes().orElseThrow(), next.draft());
  }

  /** Returns the block that op-node gets if the planned one fails or is slow. */
  BlockPlan.Fallback fallback(
      BlockAttributes job, Optional<PayloadRequested> call, SequencerState state) {
    if (mayOweXts()) {
      return candidate()
          .<BlockPlan.Fallback>map(BlockPlan.Candidate::new)
          .orElseGet(() -> new BlockPlan.Empty(job));
    }
    // Fall back to the execution client's own block only if no vote is pending.
    return !(state instanceof BuildingLocked(Withdrawn _)) && isClientsBlockPlain(call)
        ? new BlockPlan.ClientsOwn()
        : new BlockPlan.Empty(job);
  }

  private static boolean isClientsBlockPlain(Optional<PayloadRequested> call) {
    return call.flatMap(PayloadRequested::clients).filter(ClientsBlock::isPlain).isPresent();
  }
}
