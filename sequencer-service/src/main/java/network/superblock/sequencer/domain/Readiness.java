package network.superblock.sequencer.domain;

import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingFree;
import network.superblock.sequencer.domain.api.SequencerState.Submission;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.api.SequencerState.Waiting;
import network.superblock.sequencer.domain.chain.OutstandingXts;
import network.superblock.sequencer.domain.chain.RollupBlocks;

/** Decides whether the rollup can accept an xT. See docs/spec/sequencer.md, Q1, Q1b and Q9. */
final class Readiness {

  private final ChainId chain;
  private final RollupBlocks blocks;
  private final OutstandingXts outstanding;
  private Optional<SlotOpening> opening = Optional.empty();
  private boolean isLeaving;
  private boolean isForkAhead;

  Readiness(ChainId chain, RollupBlocks blocks, OutstandingXts outstanding) {
    this.chain = chain;
    this.blocks = blocks;
    this.outstanding = outstanding;
  }

  /** Returns whether the slot is later than the current slot. */
  boolean isLater(Slot slot) {
    return opening.isEmpty() || slot.isAfter(opening.get().slot());
  }

  void open(SlotOpening slot) {
    opening = Optional.of(slot);
  }

  void leave(boolean leaves) {
    isLeaving = leaves;
  }

  void expectFork(boolean isAhead) {
    isForkAhead = isAhead;
  }

  /**
   * Returns the reason, if any, why the rollup cannot take part in xTs now. It must then refuse new
   * bundles, and vote to abort a running bundle on which it has not voted yet.
   */
  Optional<WaitReason> waitReason(Instant now) {
    return isLeaving
        ? Optional.of(WaitReason.LEAVING)
        : blocks
            .waitReason(now)
            .or(() -> Optional.of(WaitReason.FORK_AHEAD).filter(_ -> isForkAhead));
  }

  /** Returns the state to enter when no bundle is running on this rollup. */
  SequencerState idle(Instant now) {
    if (!blocks.isJoined()) {
      return new Waiting(WaitReason.NOT_JOINED);
    }
    var slot = opening.orElseThrow();
    if (slot.headOf(chain).isEmpty()) {
      return new Waiting(WaitReason.NOT_NAMED);
    }
    if (slot.version() > SlotOpening.VERSION) {
      return new Waiting(WaitReason.OUTDATED);
    }
    if (blocks.outbox().rejection().isPresent()) {
      return new Waiting(WaitReason.REJECTED);
    }
    return waitReason(now)
        .<SequencerState>map(Waiting::new)
        .orElseGet(() -> outstanding.areOverdue() ? new Submission() : new BuildingFree());
  }
}
