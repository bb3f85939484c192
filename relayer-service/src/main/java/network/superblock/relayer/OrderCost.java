package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;

/**
 * The relayer's cost for an xT, including L1 fees. Based on gas limits, because an app can burn
 * more gas in a block than in its simulation.
 *
 * @param now the total over all rollups at current prices
 * @param maxByChain the cost per rollup at the fee caps, which a key's balance must cover
 */
record OrderCost(Wei now, Map<ChainId, Wei> maxByChain) {

  static final BigInteger ETHER = BigInteger.TEN.pow(18);

  /** Sums the gas and L1 fees of an xT's legs. Throws IllegalArgumentException if out of range. */
  static OrderCost of(List<PreparedLeg> legs) {
    var cost = new OrderCost(Wei.ZERO, Map.of());
    for (var leg : legs) {
      for (var i = 0; i < leg.transactions().size(); i++) {
        cost = cost.plus(leg, i, requireNonNull(leg.transactions().get(i).gas()));
      }
    }
    return cost;
  }

  /**
   * Adds {@code gas} to the xT's cost, at the gas prices of the leg's transaction at {@code index},
   * plus that transaction's L1 fee.
   */
  OrderCost plus(PreparedLeg leg, int index, long gas) {
    var l1Fee = l1FeeOf(leg, index);
    var feeCap = leg.transactions().get(index).maxFeePerGas();
    var tip = leg.transactions().get(index).maxPriorityFeePerGas();
    // Recover the current gas price from the queue's fee cap, which is 2 * base fee + tip.
    var price = Wei.of((feeCap - tip) / 2 + tip);
    var more = new TreeMap<>(maxByChain);
    more.merge(leg.chainId(), Wei.of(feeCap).times(gas).plus(l1Fee), Wei::plus);
    return new OrderCost(now.plus(price.times(gas)).plus(l1Fee), more);
  }

  static Wei l1FeeOf(PreparedLeg leg, int index) {
    var digits = index < leg.results().size() ? leg.results().get(index).l1Fee() : "";
    if (!digits.matches("[0-9]{1,77}")) {
      throw new IllegalArgumentException("the network names no L1 fee");
    }
    return new Wei(new BigInteger(digits));
  }

  /** Returns the order's cost plus a 25% margin for rising gas prices. */
  OrderCost withMargin() {
    UnaryOperator<Wei> raise = it -> it.plus(new Wei(it.amount().shiftRight(2)));
    var more = new TreeMap<>(maxByChain);
    more.replaceAll((_, it) -> raise.apply(it));
    return new OrderCost(raise.apply(now), more);
  }

  Wei maxTotal() {
    return maxByChain.values().stream().reduce(Wei.ZERO, Wei::plus);
  }

  /** Converts the xT's cost at current gas prices into a token's smallest units, rounding up. */
  BigInteger feeAt(BigInteger perEther) {
    return now.amount().multiply(perEther).add(ETHER).subtract(BigInteger.ONE).divide(ETHER);
  }
}
