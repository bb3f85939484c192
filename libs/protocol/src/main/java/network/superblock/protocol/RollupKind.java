package network.superblock.protocol;

/**
 * How a rollup's block production is driven. The network's owner sets the kind in the registry,
 * which numbers the kinds in this order.
 */
public enum RollupKind {
  /** The sequencer produces blocks without op-node. Accepted blocks are never reorged. */
  STANDALONE,

  /** op-node drives block production, and may reorg blocks that are not finalized. */
  OP_STACK
}
