package network.superblock.relayer;

import java.math.BigInteger;
import java.util.Map;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.jsonrpc.OrderReads.Prices;

/** Prices the refunds of one rollup, for their quotes and for their transactions alike. */
record RefundCost(ChainId chain, Prices prices) {

  /** The highest gas limit of a refund. It bounds what a token or a user's code can waste. */
  static final long MAX_GAS = 400_000;

  /** Returns the prices that replace a transaction which has fallen behind the base fee. */
  RefundCost outbidding() {
    // A mempool replaces a transaction only if the tip rises too.
    var raise = new Wei(prices.baseFee().amount().shiftRight(2).add(BigInteger.ONE));
    return new RefundCost(
        chain, new Prices(prices.baseFee(), prices.tip().plus(raise), prices.l1Fee()));
  }

  Wei feeCap() {
    return prices.baseFee().times(2).plus(prices.tip());
  }

  /** Returns the cost of a refund with this gas limit. */
  OrderCost of(long gas) {
    return new OrderCost(
        prices.baseFee().plus(prices.tip()).times(gas).plus(prices.l1Fee()),
        Map.of(chain, feeCap().times(gas).plus(prices.l1Fee())));
  }
}
