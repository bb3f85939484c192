package network.superblock.blockstore.domain;

import java.time.Instant;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SlotRecord;

/** An event that the block store passes to one rollup's block validator. */
public sealed interface ChainInput {

  /** A slot topic record from slot-service's leader. These arrive in order and without gaps. */
  record LogRead(SlotRecord record) implements ChainInput {}

  /** A new process became the rollup's sequencer, so records of earlier terms are ignored. */
  record SequencerClaimed(Term term) implements ChainInput {}

  /** A signed block or candidate block from the rollup's sequencer, delivered in Kafka order. */
  sealed interface Sent extends ChainInput {

    /** Returns the leadership term of the sequencer process that sent the block. */
    Term term();

    L2Block block();

    /** Returns when the block store read the block. */
    Instant at();
  }

  record BlockSent(Term term, L2Block block, Instant at) implements Sent {}

  record CandidateSent(Term term, CandidateBlock candidate, Instant at) implements Sent {

    @Override
    public L2Block block() {
      return candidate.block();
    }
  }

  /**
   * The block store has read all blocks that were in Kafka when the validator asked it to catch up
   * with {@link ChainEffect.ReadToEnd}.
   */
  record ReadUpTo(SlotRecord.XtsOverdue record) implements ChainInput {}

  /**
   * The sequencer reports a rewind.
   *
   * @param history the stored undo data of the dropped blocks, loaded after all earlier verdicts
   *     were persisted
   */
  record RewindRead(Term term, RewindReport report, RewindHistory history) implements ChainInput {}

  /** The rollup has finalized a block that the block store has accepted. */
  record FinalizedRead(BlockRef block) implements ChainInput {}

  /** The verifying client executed the block and returned VALID. */
  record FoundValid(Hash32 block) implements ChainInput {}

  /** The verifying client executed the block and returned INVALID. */
  record FoundInvalid(Hash32 block, String reason) implements ChainInput {}
}
