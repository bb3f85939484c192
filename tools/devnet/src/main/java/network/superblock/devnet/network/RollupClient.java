package network.superblock.devnet.network;

import java.util.Locale;

/** The execution stack that a devnet rollup runs on. */
public enum RollupClient {
  /** A standalone rollup on one anvil. */
  ANVIL,
  /** A standalone rollup on two geths: one builds the blocks, the other re-executes them. */
  GETH,
  /** op-node, op-batcher and two op-geths. op-node drives block production. */
  OP_STACK;

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
