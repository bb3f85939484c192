package network.superblock.protocol.queue;

import java.math.BigInteger;
import java.time.Instant;
import network.superblock.protocol.message.slot.Lane;

/**
 * Ranks xTs by a virtual arrival time, which is fixed at admission. A higher tip makes it earlier,
 * but only up to a limit. A waiting xT therefore outranks all later ones in the end, and a database
 * can index the rank.
 */
public final class QueueRank {

  // Tips from 1 wei to 2^50 wei (about 1,126 gwei) spread over the whole head start.
  private static final int TIP_BITS = 50;

  /** A signer without credit may never pay its tip, so every such tip counts as 1 gwei. */
  private static final BigInteger TIP_OF_A_NEWCOMER = BigInteger.TEN.pow(9);

  private QueueRank() {}

  /**
   * The rank in milliseconds; the lowest goes first.
   *
   * @param lowestTip the lowest effective tip (wei per gas) signed in any leg: nothing unsigned can
   *     buy priority
   * @param lane the lane that its signers have earned
   */
  public static long of(Instant queuedAt, BigInteger lowestTip, Lane lane, QueueRules rules) {
    if (lowestTip.signum() < 0) {
      throw new IllegalArgumentException("a tip is not negative");
    }
    var tip = lane == Lane.NEWCOMER ? TIP_OF_A_NEWCOMER : lowestTip;
    var headStart =
        rules.maxHeadStart().toMillis() * Math.min(tip.bitLength(), TIP_BITS) / TIP_BITS;
    return queuedAt.toEpochMilli() - headStart;
  }
}
