package network.superblock.market;

/** The behaviour of a simulated user. Users start on rollup A, and B has the Uniswap pool. */
public enum TraderRole {
  /** Swaps tokens from rollup A on B's pool and bridges the output back, in one self-signed xT. */
  SWAPPER,
  /** A user without ether, who swaps across rollups by posting an order to the relayer. */
  RELAYED_SWAPPER,
  /** Bridges tokens to its own account on the other rollup, in either direction. */
  MOVER,
  /** A simulated user who funds a new wallet for each swap. */
  NEWCOMER,
  /** A user who sends two ordinary Uniswap swaps a second, so each block moves the price. */
  LOCAL_TRADER,
  /**
   * An attacker who bridges tokens, then tries to invalidate the committed xT by reusing its nonces
   * in the mempools.
   */
  NONCE_THIEF,
  /**
   * An attacker whose bridge transfers succeed only at the current block height. They pass the
   * vote, but fail if a rollup includes them in a later block.
   */
  ONE_BLOCK,
  /**
   * A user who asks the relayer to sell tokens on rollup B and deliver ether on rollup A. B's pool
   * trades no bridged tokens, so two contracts convert them before and after the swap.
   */
  ROUTED_SWAPPER,
  /**
   * A user whose ordinary swap transaction the relayer wraps in an xT. Has ether only on rollup A.
   */
  SPONSORED_SWAPPER;

  /** Returns whether this user's xTs are swaps. */
  public boolean swaps() {
    return this == SWAPPER || this == SPONSORED_SWAPPER || orders() || this == NEWCOMER;
  }

  /** Returns whether this user goes through the relayer, and so needs no ether. */
  public boolean orders() {
    return this == RELAYED_SWAPPER || this == ROUTED_SWAPPER;
  }

  /**
   * Returns whether this simulated user attacks atomicity, by trying to make a leg fail after its
   * xT has committed.
   */
  public boolean isGreedy() {
    return this == NONCE_THIEF || this == ONE_BLOCK;
  }
}
