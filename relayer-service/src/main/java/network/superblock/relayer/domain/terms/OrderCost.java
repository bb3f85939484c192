package network.superblock.relayer.domain.terms;

import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;

/**
 * The relayer's cost for an xT or a refund, including L1 fees. Based on gas limits, because an app
 * can burn more gas in a block than in its simulation.
 *
 * @param now the total over all rollups at current prices
 * @param maxByChain the cost per rollup at the fee caps, which a key's balance must cover
 */
public record OrderCost(Wei now, Map<ChainId, Wei> maxByChain) {

  public static final BigInteger ETHER = BigInteger.TEN.pow(18);
  public static final OrderCost NONE = new OrderCost(Wei.ZERO, Map.of());

  /** Adds a transaction that costs {@code current} now, and {@code max} at its fee cap. */
  public OrderCost plus(ChainId chain, Wei current, Wei max) {
    var more = new TreeMap<>(maxByChain);
    more.merge(chain, max, Wei::plus);
    return new OrderCost(now.plus(current), more);
  }

  /** Returns the order's cost plus a 25% margin for rising gas prices. */
  public OrderCost withMargin() {
    UnaryOperator<Wei> raise = it -> it.plus(new Wei(it.amount().shiftRight(2)));
    var more = new TreeMap<>(maxByChain);
    more.replaceAll((_, it) -> raise.apply(it));
    return new OrderCost(raise.apply(now), more);
  }

  public Wei maxTotal() {
    return maxByChain.values().stream().reduce(Wei.ZERO, Wei::plus);
  }

  /** Converts the cost at current gas prices into a token's smallest units, rounding up. */
  public BigInteger feeAt(BigInteger perEther) {
    return now.amount().multiply(perEther).add(ETHER).subtract(BigInteger.ONE).divide(ETHER);
  }
}
