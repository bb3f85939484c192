package network.superblock.devnet.network;

import java.util.Locale;

/** The programs that a rollup runs on. */
public enum RollupClient {
  /** One anvil, on our own clock. */
  ANVIL,
  /** Two geths, on our own clock: one builds the blocks, the other executes them again. */
  GETH,
  /** op-node, op-batcher and two op-geths. op-node says when a block is due. */
  OP_STACK;

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
