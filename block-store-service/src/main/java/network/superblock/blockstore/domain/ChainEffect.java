package network.superblock.blockstore.domain;

import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;

/** A side effect that the block validator asks the block store to run. Effects run in order. */
public sealed interface ChainEffect {

  /**
   * Executes the block on the verifying client without changing its head. Retried until the client
   * returns VALID or INVALID.
   */
  record Execute(L2Block block) implements ChainEffect {}

  /** Persists the verdict, and the block if accepted, then publishes the verdict. */
  record PublishVerdict(L2Block block, BlockVerdict verdict) implements ChainEffect {}

  /**
   * Persists and then publishes a verdict that adds no block. A {@code Rewound} verdict also drops
   * the reorged blocks and their {@link Placement undo data}. A {@code Finalized} verdict allows
   * deleting the undo data up to the finalized block.
   */
  record Announce(BlockVerdict verdict) implements ChainEffect {}

  /** Drops a block without a verdict, because too many of the rollup's blocks are waiting. */
  record Discard(L2Block block) implements ChainEffect {}

  /** Persists the data needed to undo a block in a reorg, atomically with its verdict. */
  record StorePlacement(Placement placement) implements ChainEffect {}

  /** Sets the head of the verifying execution client to this accepted block. */
  record Adopt(L2Block block) implements ChainEffect {}

  /**
   * Reads the rollup's partition of the block topic to its current end, then responds with {@link
   * ChainInput.ReadUpTo}.
   */
  record ReadToEnd(SlotRecord.XtsOverdue record) implements ChainEffect {}
}
