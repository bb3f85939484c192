package network.superblock.relayer.quotes;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.OrdersContract.OnchainOrder;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/** Builds the calls whose simulation predicts an order that its user has not authorized yet. */
record QuoteCalls(UnsignedOrder order, AppContracts contracts) {

  /** A nonce that no real order is likely to have, since an order can be opened only once. */
  private static final BigInteger NONCE = BigInteger.TWO.pow(256).subtract(BigInteger.TWO);

  /** Returns whether the bridge takes an order's request as the user's own, for its account. */
  boolean isUsersOwn() {
    return callsBridge() && BridgeContract.isSendAndCall(order.data());
  }

  boolean callsBridge() {
    return order.app().equals(contracts.bridge());
  }

  /** Returns the order's minimum; empty if it has none, or one of zero. */
  Optional<UnsignedOrder.Minimum> minimum() {
    return Optional.ofNullable(order.receive()).filter(it -> it.atLeast().signum() > 0);
  }

  /** Returns whether another rollup checks the order's minimum. */
  boolean hasRemoteMinimum() {
    return minimum().filter(it -> !it.chainId().equals(order.chainId())).isPresent();
  }

  Address executor() {
    return contracts.executorOf(order.user());
  }

  /** Returns how much the order takes from its user if it has this fee. */
  BigInteger input(BigInteger fee) {
    return order.proceedsToken() == null ? order.amount().add(fee) : order.amount();
  }

  /**
   * Returns the steps of a signed order, which stand in for its execution because they need no
   * signature. The last one is the app's call, or else reads the proceeds.
   *
   * @param taken what the user gives to the account that calls the app
   * @param data the calldata for the app
   */
  List<UnsignedCall> steps(BigInteger taken, Bytes data, boolean resetsAllowance) {
    var caller = isUsersOwn() ? order.user() : executor();
    var calls = new ArrayList<UnsignedCall>();
    calls.add(UnsignedCall.of(order.user(), order.token(), TokenContract.transfer(caller, taken)));
    calls.addAll(approval(caller, order.app(), order.amount(), resetsAllowance));
    calls.add(UnsignedCall.of(caller, order.app(), data));
    if (order.proceedsToken() != null) {
      var balance = TokenContract.balanceOf(executor()).input();
      calls.add(UnsignedCall.of(caller, order.proceedsToken(), balance));
    }
    return calls;
  }

  /**
   * Returns the calls that open the order, and then fill it.
   *
   * @param filler sends the last call
   * @param relayer gets the fee
   */
  List<UnsignedCall> openAndFill(
      BigInteger fee, Instant deadline, Address filler, Address relayer, boolean resetsAllowance) {
    var minimum =
        minimum()
            .orElse(
                new UnsignedOrder.Minimum(
                    order.chainId(), order.feeToken(), order.user(), BigInteger.ZERO));
    var inner =
        new OrdersContract.Order(
            order.app(),
            order.data(),
            minimum.receiver(),
            minimum.chainId(),
            minimum.token(),
            minimum.atLeast(),
            relayer,
            fee,
            order.proceedsToken() != null);
    var input = input(fee);
    var onchain =
        new OnchainOrder(
            order.token(), input, NONCE, deadline.getEpochSecond(), BigInteger.ZERO, inner);
    var isEther = order.token().equals(Address.ZERO);
    var orders = contracts.orders();
    var calls = new ArrayList<UnsignedCall>();
    if (!isEther && input.signum() > 0) {
      calls.addAll(approval(order.user(), orders, input, resetsAllowance));
    }
    var value = isEther ? "0x" + input.toString(16) : null;
    calls.add(
        new UnsignedCall(
            order.user(), orders, value, OrdersContract.open(onchain), null, null, null));
    calls.add(UnsignedCall.of(filler, orders, OrdersContract.fill(order.user(), onchain)));
    return calls;
  }

  private List<UnsignedCall> approval(
      Address owner, Address spender, BigInteger amount, boolean resets) {
    // Tokens like USDT refuse to replace an allowance, and tokens like BNB refuse a needless zero.
    return (resets ? List.of(BigInteger.ZERO, amount) : List.of(amount))
        .stream()
            .map(it -> UnsignedCall.of(owner, order.token(), TokenContract.approve(spender, it)))
            .toList();
  }
}
