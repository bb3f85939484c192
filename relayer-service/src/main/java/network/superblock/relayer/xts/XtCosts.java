package network.superblock.relayer.xts;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.util.List;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.terms.OrderCost;

/** Reads what an xT would cost from the legs that the queue has prepared. */
public final class XtCosts {

  private XtCosts() {}

  /** Sums the gas and L1 fees of an xT's legs. Throws IllegalArgumentException if out of range. */
  public static OrderCost of(List<PreparedLeg> legs) {
    var cost = OrderCost.NONE;
    for (var leg : legs) {
      for (var i = 0; i < leg.transactions().size(); i++) {
        cost = plus(cost, leg, i, requireNonNull(leg.transactions().get(i).gas()));
      }
    }
    return cost;
  }

  /** Adds gas at the prices of the leg's transaction at {@code index}, and that one's L1 fee. */
  public static OrderCost plus(OrderCost cost, PreparedLeg leg, int index, long gas) {
    var l1Fee = l1FeeOf(leg, index);
    var feeCap = leg.transactions().get(index).maxFeePerGas();
    var tip = leg.transactions().get(index).maxPriorityFeePerGas();
    // Recover the current gas price from the queue's fee cap, which is 2 * base fee + tip.
    var price = Wei.of((feeCap - tip) / 2 + tip);
    return cost.plus(
        leg.chainId(), price.times(gas).plus(l1Fee), Wei.of(feeCap).times(gas).plus(l1Fee));
  }

  public static Wei l1FeeOf(PreparedLeg leg, int index) {
    var digits = index < leg.results().size() ? leg.results().get(index).l1Fee() : "";
    if (!digits.matches("[0-9]{1,77}")) {
      throw new IllegalArgumentException("the network names no L1 fee");
    }
    return new Wei(new BigInteger(digits));
  }
}
