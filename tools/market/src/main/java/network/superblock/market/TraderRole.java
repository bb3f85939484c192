package network.superblock.market;

/** Says what a user of the market does again and again. Rollup A is home, and B has the pool. */
public enum TraderRole {
  /** Sells gold from A on B's pool and takes the silver home, in one xT that it signs itself. */
  SWAPPER,
  /** Makes the same swap as an order through the relayer, and has no ether. */
  RELAYED_SWAPPER,
  /** Sends gold to itself on the other rollup, in either direction. */
  MOVER,
  /** Funds a new wallet for each swap. */
  NEWCOMER,
  /** Trades on the pool with two ordinary transactions a second, so each block moves the price. */
  LOCAL_TRADER,
  /** Moves gold, and offers each leg's nonce to the mempool as soon as it reads the commit. */
  NONCE_THIEF,
  /** Moves gold with legs that work only in the blocks for which their rollups have voted. */
  ONE_BLOCK,
  /** Orders a sale of gold on a pool of B's own tokens, through two reserves, for ether on A. */
  ROUTED_SWAPPER,
  /** Swaps with a plain transaction through the relayer's JSON-RPC, and has ether only on A. */
  PLAIN_SWAPPER;

  /** Says whether this user's xTs are swaps. */
  public boolean swaps() {
    return this == SWAPPER || this == PLAIN_SWAPPER || orders() || this == NEWCOMER;
  }

  /** Says whether this user goes through the relayer, and so needs no ether. */
  public boolean orders() {
    return this == RELAYED_SWAPPER || this == ROUTED_SWAPPER;
  }

  /** Says whether this user's commit breaks if a rollup makes its block without it. */
  public boolean isGreedy() {
    return this == NONCE_THIEF || this == ONE_BLOCK;
  }
}
