package network.superblock.superblock;

/**
 * How much gas a publication may take.
 *
 * @param max for each superblock of a transaction
 * @param bufferPercent how much more than estimated is allowed, since the state may change before
 *     the transaction is mined
 */
record GasRules(long max, int bufferPercent) {

  GasRules {
    if (max < 21_000) {
      throw new IllegalArgumentException("no transaction fits in gas " + max);
    }
    if (bufferPercent < 0) {
      throw new IllegalArgumentException("gas buffer must not be negative");
    }
  }

  long limitFor(long estimate, int superblocks) {
    return Math.min(max * superblocks, estimate + Math.ceilDiv(estimate * bufferPercent, 100));
  }
}
