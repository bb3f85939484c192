package network.superblock.relayer.domain.relay;

/** Why the relayer works on a request. */
public enum Purpose {
  /** A user has posted a signed order. */
  ORDER,
  /** An on-chain order has its turn. */
  FILL,
  /** A wallet has sent a transaction that needs an xT now. */
  SPONSOR,
  /** A wallet has sent a transaction that must wait for its nonce. */
  HOLD,
  /** A transaction has gone to the mempool, and the wallet's pending nonce must count it. */
  REMEMBER,
  /** A stored request is due for another xT. */
  RETRY
}
