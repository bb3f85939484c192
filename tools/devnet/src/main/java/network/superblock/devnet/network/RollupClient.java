package network.superblock.devnet.network;

/** The execution client that the rollups run on. */
public enum RollupClient {
  /** One anvil for each rollup. */
  ANVIL,
  /** Two geths for each rollup: one builds its blocks, the other executes them again. */
  GETH
}
