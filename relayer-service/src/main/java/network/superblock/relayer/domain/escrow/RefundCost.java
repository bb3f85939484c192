package network.superblock.relayer.domain.escrow;

import java.math.BigInteger;
import network.superblock.ethereum.transaction.Wei;

/**
 * The prices of a rollup's ordinary transactions, for the quote of a refund and for the refund.
 *
 * @param l1Fee the most that a refund pays besides its gas
 */
public record RefundCost(Wei baseFee, Wei tip, Wei l1Fee) {

  /** The highest gas limit of a refund. It bounds what a token or a user's code can waste. */
  public static final long MAX_GAS = 400_000;

  /** Returns the prices that replace a transaction which has fallen behind the base fee. */
  RefundCost outbidding() {
    // A mempool replaces a transaction only if the tip rises too.
    var raise = new Wei(baseFee.amount().shiftRight(2).add(BigInteger.ONE));
    return new RefundCost(baseFee, tip.plus(raise), l1Fee);
  }

  public Wei feeCap() {
    return baseFee.times(2).plus(tip);
  }

  /** Returns what a refund with this gas limit costs at the current base fee. */
  public Wei now(long gas) {
    return baseFee.plus(tip).times(gas).plus(l1Fee);
  }

  /** Returns the most that a refund with this gas limit can cost. */
  public Wei max(long gas) {
    return feeCap().times(gas).plus(l1Fee);
  }
}
