package network.superblock.client;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.OrdersContract.OnchainOrder;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * The calls that open an on-chain order. Its user sends them in order, as ordinary transactions or
 * as one batch of a smart wallet.
 *
 * @param orderId the ID by which {@link SuperblockClient#waitForOpenOrder} follows the order
 * @param calls the approvals of a token, and then {@code open}
 */
public record OpenOrder(Hash32 orderId, List<UnsignedCall> calls) {

  public OpenOrder {
    calls = List.copyOf(calls);
  }

  /**
   * Builds the calls without a request.
   *
   * @param allowance how much of the order's token {@code Orders} may take from the user already
   * @throws IllegalArgumentException if a refund would cost more than the order's fee, with which a
   *     relayer would gain by letting the order expire. A fee from the proceeds is in another
   *     token, so such an order's refund must be free
   */
  public static OpenOrder of(
      AppContracts contracts,
      ChainId chain,
      Address user,
      OnchainOrder order,
      BigInteger allowance) {
    var limit = order.order().paysFromProceeds() ? BigInteger.ZERO : order.order().fee();
    if (order.refundFee().compareTo(limit) > 0) {
      throw new IllegalArgumentException(
          "refundFee is %s, and this order's fee allows at most %s"
              .formatted(order.refundFee(), limit));
    }
    var orders = contracts.orders();
    var isEther = order.token().equals(Address.ZERO);
    var calls = new ArrayList<UnsignedCall>();
    // Today's allowance does not count, because an earlier call of the same batch may spend it.
    if (!isEther && order.amount().signum() > 0) {
      // Tokens like USDT refuse to replace an allowance, and tokens like BNB refuse a needless
      // zero.
      if (allowance.signum() > 0) {
        calls.add(
            UnsignedCall.of(user, order.token(), TokenContract.approve(orders, BigInteger.ZERO)));
      }
      calls.add(
          UnsignedCall.of(user, order.token(), TokenContract.approve(orders, order.amount())));
    }
    var value = isEther ? "0x" + order.amount().toString(16) : null;
    calls.add(new UnsignedCall(user, orders, value, OrdersContract.open(order), null, null, null));
    return new OpenOrder(OrdersContract.orderId(chain, orders, user, order), calls);
  }
}
