package network.superblock.market;

/** The behaviour of a simulated user. Users start on rollup A, and B has the Uniswap pool. */
public enum TraderRole {
  /** Swaps tokens from rollup A on B's pool and bridges the output back, in one self-signed xT. */
  SWAPPER,
  /** Swaps across rollups by posting an order to the relayer, and has no ether. */
  RELAYED_SWAPPER,
  /** Bridges tokens to its own account on the other rollup, in either direction. */
  MOVER,
  /** Funds a new wallet for each swap. */
  NEWCOMER,
  /** Trades on the pool with two ordinary transactions a second, so each block moves the price. */
  LOCAL_TRADER,
  /** Bridges tokens, and on commit sends the mempool a transaction that reuses each leg's nonce. */
  NONCE_THIEF,
  /** Bridges tokens with legs that succeed only in the blocks that their rollups voted on. */
  ONE_BLOCK,
  /**
   * Orders a swap for ether on rollup A, via two reserve contracts and a pool of B's own tokens.
   */
  ROUTED_SWAPPER,
  /** Swaps with a sponsored transaction via the relayer's JSON-RPC. Has ether only on rollup A. */
  SPONSORED_SWAPPER;

  /** Returns whether this user's xTs are swaps. */
  public boolean swaps() {
    return this == SWAPPER || this == SPONSORED_SWAPPER || orders() || this == NEWCOMER;
  }

  /** Returns whether this user goes through the relayer, and so needs no ether. */
  public boolean orders() {
    return this == RELAYED_SWAPPER || this == ROUTED_SWAPPER;
  }

  /** Returns whether this role's committed xT loses atomicity if a rollup's next block omits it. */
  public boolean isGreedy() {
    return this == NONCE_THIEF || this == ONE_BLOCK;
  }
}
