package network.superblock.xtqueue.domain.mempool;

import java.math.BigInteger;
import java.time.Instant;

/**
 * Ranks xTs by their arrival time minus a bonus for their tip. The bonus is capped, so later xTs
 * cannot overtake an xT forever. The rank does not depend on the current time, so a database can
 * index it.
 */
public final class QueueRank {

  // An xT's priority boost grows with log2 of its tip, up to 2^49 wei (563,000 gwei).
  private static final int TIP_BITS = 50;

  /**
   * An xT whose signers lack reputation is ranked as if it tipped 1 gwei, because it could promise
   * a high tip and then abort without paying.
   */
  private static final BigInteger TIP_WITHOUT_REPUTATION = BigInteger.TEN.pow(9);

  private QueueRank() {}

  /**
   * Returns an xT's sort key in the queue: its arrival time in ms, minus a bonus for its tip.
   *
   * @param lowestTip the lowest effective tip (wei per gas) of its signed transactions
   */
  public static long of(Instant queuedAt, BigInteger lowestTip, boolean covered, QueueRules rules) {
    if (lowestTip.signum() < 0) {
      throw new IllegalArgumentException("a tip is not negative");
    }
    var tip = covered ? lowestTip : TIP_WITHOUT_REPUTATION;
    var headStart =
        rules.maxHeadStart().toMillis() * Math.min(tip.bitLength(), TIP_BITS) / TIP_BITS;
    return queuedAt.toEpochMilli() - headStart;
  }
}
