package network.superblock.devnet.network;

import java.util.Locale;

/** The execution stack that a devnet rollup runs on. */
public enum RollupClient {
  /** A standalone rollup on one anvil. */
  ANVIL,
  /** A standalone rollup on two geths: one builds the blocks, the other re-executes them. */
  GETH,
  /** An OP Stack rollup: op-node, op-batcher, and a building and a verifying op-geth. */
  OP_STACK;

  /**
   * Returns the execution client's name as written on the command line, such as {@code op-stack}.
   */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
