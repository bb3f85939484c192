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
 * @param calls any approvals of the token, and then {@code open}
 */
public record OpenOrder(Hash32 orderId, List<UnsignedCall> calls) {

  public OpenOrder {
    calls = List.copyOf(calls);
  }

  /**
   * Builds the calls without a request.
   *
   * @param allowance how much of the order's token {@code Orders} may take from the user already
   */
  public static OpenOrder of(
      AppContracts contracts,
      ChainId chain,
      Address user,
      OnchainOrder order,
      BigInteger allowance) {
    var orders = contracts.orders();
    var isEther = order.token().equals(Address.ZERO);
    var calls = new ArrayList<UnsignedCall>();
    if (!isEther && allowance.compareTo(order.amount()) < 0) {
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
