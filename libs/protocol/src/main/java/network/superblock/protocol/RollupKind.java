package network.superblock.protocol;

/**
 * Says who decides when a rollup's blocks are due. The network's owner sets it in the registry,
 * which numbers the kinds in this order.
 */
public enum RollupKind {
  /** The sequencer's clock decides. The rollup never takes an accepted block back. */
  OWN_CLOCK,

  /** The rollup's op-node decides. It may replace blocks that the rollup has not finalized. */
  OP_STACK
}
