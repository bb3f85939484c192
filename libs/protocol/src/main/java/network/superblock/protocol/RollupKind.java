package network.superblock.protocol;

/**
 * How a rollup's block production is driven. The network's owner sets the kind in the registry,
 * which numbers the kinds in this order.
 */
public enum RollupKind {
  /** The sequencer produces blocks without op-node. Accepted blocks are never reorged. */
  STANDALONE,

  /** An OP Stack rollup: op-node drives block production, and may reorg unfinalized blocks. */
  OP_STACK
}
