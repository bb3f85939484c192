package network.superblock.superblock.domain;

/**
 * Gas limits for the L1 transactions that publish superblocks.
 *
 * @param max the maximum gas per superblock
 * @param bufferPercent the margin added to the estimate, since the state may change before the
 *     transaction is mined
 */
public record GasRules(long max, int bufferPercent) {

  /** L1's maximum gas limit per transaction (EIP-7825). */
  private static final long MAX_OF_TRANSACTION = 1 << 24;

  public GasRules {
    if (max < 21_000) {
      throw new IllegalArgumentException("no transaction fits in gas " + max);
    }
    if (bufferPercent < 0) {
      throw new IllegalArgumentException("gas buffer must not be negative");
    }
  }

  /** Returns the maximum gas for a transaction with this many superblocks. */
  public long maxFor(int superblocks) {
    return Math.min(MAX_OF_TRANSACTION, Math.min(MAX_OF_TRANSACTION, max) * superblocks);
  }

  public long limitFor(long estimate, int superblocks) {
    return Math.min(maxFor(superblocks), estimate + Math.ceilDiv(estimate * bufferPercent, 100));
  }
}
