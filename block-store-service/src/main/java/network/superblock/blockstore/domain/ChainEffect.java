package network.superblock.blockstore.domain;

import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;

/** What the block store must do next, in this order. */
public sealed interface ChainEffect {

  /**
   * Have the verifying client execute the block without moving its head. Ask again until it answers
   * VALID or INVALID.
   */
  record Execute(L2Block block) implements ChainEffect {}

  /** Store the verdict, and the block if it is accepted; once that is durable, tell the verdict. */
  record PublishVerdict(L2Block block, BlockVerdict verdict) implements ChainEffect {}

  /**
   * Store a verdict that judges no new block; once that is durable, tell it. With {@code Rewound}
   * the store drops the later blocks and their placements. With {@code Finalized} it may forget the
   * placements up to that block.
   */
  record Announce(BlockVerdict verdict) implements ChainEffect {}

  /** Note that the block gets no verdict, because the rollup has sent more than its window. */
  record Discard(L2Block block) implements ChainEffect {}

  /** Store the placement together with the verdict that accepts its block. */
  record Keep(Placement placement) implements ChainEffect {}

  /** The verifying client makes the accepted block its head. */
  record Adopt(L2Block block) implements ChainEffect {}

  /**
   * Read the rollup's partition of the block topic to its current end, then answer with {@link
   * ChainInput.ReadUpTo}.
   */
  record ReadToEnd(SlotRecord.XtsOverdue record) implements ChainEffect {}
}
