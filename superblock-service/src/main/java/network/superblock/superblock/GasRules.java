package network.superblock.superblock;

/**
 * How much gas a publication may take.
 *
 * @param max for each superblock of a transaction
 * @param bufferPercent how much more than estimated is allowed, since the state may change before
 *     the transaction is mined
 */
record GasRules(long max, int bufferPercent) {

  /** L1 takes no transaction with a higher gas limit (EIP-7825). */
  private static final long MAX_OF_TRANSACTION = 1 << 24;

  GasRules {
    if (max < 21_000) {
      throw new IllegalArgumentException("no transaction fits in gas " + max);
    }
    if (bufferPercent < 0) {
      throw new IllegalArgumentException("gas buffer must not be negative");
    }
  }

  /** Returns the most gas that a transaction with so many superblocks may take. */
  long maxFor(int superblocks) {
    return Math.min(MAX_OF_TRANSACTION, Math.min(MAX_OF_TRANSACTION, max) * superblocks);
  }

  long limitFor(long estimate, int superblocks) {
    return Math.min(maxFor(superblocks), estimate + Math.ceilDiv(estimate * bufferPercent, 100));
  }
}
