package network.superblock.superblock.domain;

import network.superblock.ethereum.Hash32;

/**
 * A stored, signed L1 transaction.
 *
 * @param ordinal counts the transactions of one nonce from 1; only the last one is of use
 * @param superblock the last one that it publishes
 * @param preparedAt the newest L1 block when a node first took it; until then, when it was signed
 */
public record PublishAttempt(
    Nonce nonce,
    int ordinal,
    Hash32 superblock,
    Hash32 transaction,
    GasFee fee,
    long preparedAt,
    Delivery delivery) {

  /** Says whether a node has the transaction. */
  public enum Delivery {
    /** Stored, and perhaps sent: the answer was not recorded. */
    PREPARED,
    /** A node has taken it, and does not know it any more. */
    DROPPED,
    /** A node has taken it, and knows it. */
    POOLED;

    /**
     * Combines the stored state with the node's answer.
     *
     * @param sent whether a node is known to have taken the transaction
     * @param known whether the node knows it now
     */
    public static Delivery of(boolean sent, boolean known) {
      return !sent ? PREPARED : known ? POOLED : DROPPED;
    }
  }
}
