package network.superblock.market;

/** The behaviour of a simulated user. Users start on rollup A, and B has the Uniswap pool. */
public enum TraderRole {
  /** Swaps tokens from rollup A on B's pool and bridges the output back, in one self-signed xT. */
  SWAPPER(Action.SWAP, Signing.KEY),
  /** A user without ether, who swaps across rollups by posting an order to the relayer. */
  RELAYED_SWAPPER(Action.SWAP, Signing.ORDER),
  /** Bridges tokens to its own account on the other rollup. In a crowd, it also sends them back. */
  MOVER(Action.MOVE, Signing.KEY),
  /** A simulated user who funds a new wallet for each swap. */
  NEWCOMER(Action.SWAP, Signing.KEY),
  /** A user who sends two ordinary Uniswap swaps a second, so each block moves the price. */
  LOCAL_TRADER(Action.LOCAL_SWAP, Signing.KEY),
  /**
   * An attacker who bridges tokens, then tries to invalidate the committed xT by reusing its nonces
   * in the mempools.
   */
  NONCE_THIEF(Action.MOVE, Signing.KEY),
  /**
   * An attacker whose bridge transfers succeed only at the current block height. They pass the
   * vote, but fail if a rollup includes them in a later block.
   */
  ONE_BLOCK(Action.MOVE, Signing.KEY),
  /** A user without ether, who posts an order for a route. */
  ROUTED_SWAPPER(Action.ROUTE, Signing.ORDER),
  /**
   * A user whose ordinary swap transaction the relayer wraps in an xT. Has ether only on rollup A.
   */
  SPONSORED_SWAPPER(Action.SWAP, Signing.WALLET),
  /** Swaps as a {@link #SWAPPER} does, but signs from a quote that all such users share. */
  SHARED_QUOTE_SWAPPER(Action.SWAP, Signing.KEY),
  /** Swaps as a {@link #RELAYED_SWAPPER} does, but with a quote that all such users share. */
  SHARED_QUOTE_RELAYED_SWAPPER(Action.SWAP, Signing.ORDER),
  RELAYED_MOVER(Action.MOVE, Signing.ORDER),
  SPONSORED_MOVER(Action.MOVE, Signing.WALLET),
  SELF_SIGNED_ROUTE_SWAPPER(Action.ROUTE, Signing.KEY),
  SPONSORED_ROUTE_SWAPPER(Action.ROUTE, Signing.WALLET),
  THREE_ROLLUP_SWAPPER(Action.SWAP_AND_CALL, Signing.KEY),
  /** A user who swaps tokens by opening an order on chain. */
  ONCHAIN_SWAPPER(Action.SWAP, Signing.ONCHAIN_ORDER),
  /** A user who buys tokens with ether by opening an order on chain. */
  ONCHAIN_BUYER(Action.BUY, Signing.ONCHAIN_ORDER);

  /** The action that a user takes with its tokens. */
  enum Action {
    MOVE,
    SWAP,
    /**
     * Sells tokens on rollup B for ether on rollup A. The pool trades no bridged tokens, so two
     * contracts convert them before and after the swap.
     */
    ROUTE,
    /** Swaps on rollup B, and calls a third rollup from there. */
    SWAP_AND_CALL,
    /** Pays with rollup A's ether for tokens on rollup B, and bridges them back. */
    BUY,
    LOCAL_SWAP
  }

  /** The kind of request that a user signs. */
  enum Signing {
    /** All transactions of the xT. */
    KEY,
    /** An order for the relayer. */
    ORDER,
    /** An ordinary transaction, which the relayer sponsors. */
    WALLET,
    /** An ordinary transaction that puts the input of an order in escrow. */
    ONCHAIN_ORDER
  }

  private final Action action;
  private final Signing signing;

  TraderRole(Action action, Signing signing) {
    this.action = action;
    this.signing = signing;
  }

  Action action() {
    return action;
  }

  Signing signing() {
    return signing;
  }

  /** Returns the role under which this role's wallets are funded and wait for an arrival. */
  public TraderRole wallets() {
    return switch (this) {
      case SHARED_QUOTE_SWAPPER -> SWAPPER;
      case SHARED_QUOTE_RELAYED_SWAPPER -> RELAYED_SWAPPER;
      default -> this;
    };
  }

  boolean sharesQuote() {
    return this == SHARED_QUOTE_SWAPPER || this == SHARED_QUOTE_RELAYED_SWAPPER;
  }

  /** Returns whether this user's xTs are swaps. */
  public boolean swaps() {
    return action != Action.MOVE && action != Action.LOCAL_SWAP;
  }

  /** Returns whether this user posts orders to the relayer, and so needs no ether. */
  public boolean orders() {
    return signing == Signing.ORDER;
  }

  public boolean opensOrders() {
    return signing == Signing.ONCHAIN_ORDER;
  }

  /**
   * Returns whether this simulated user attacks atomicity, by trying to make a leg fail after its
   * xT has committed.
   */
  public boolean isGreedy() {
    return this == NONCE_THIEF || this == ONE_BLOCK;
  }
}
