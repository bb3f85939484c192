package network.superblock.bench.rollups;

import java.math.BigInteger;
import java.util.List;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.LegReport;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.market.Permits;

/** Signs one user's swaps, and keeps the balances that the user expects. */
final class SwapUser {

  /** Each swap sells so little gold that the price stays near two silver. */
  static final long AMOUNT = 1_000_000_000_000L;

  static final long MINIMUM = AMOUNT * 19 / 10;
  static final long FUNDS = 10_000 * AMOUNT;
  static final Address ORDERS = OrdersContract.address(ChainSetup.ON_ROLLUPS.mailbox());

  private static final long DEADLINE = Integer.MAX_VALUE;

  private final SigningKey key;
  private final SwapApp app;
  private final Address relayer;
  private long nonce;
  private long sold;
  private long bought;

  SwapUser(SigningKey key, SwapApp app, Address relayer) {
    this.key = key;
    this.app = app;
    this.relayer = relayer;
  }

  Address address() {
    return key.address();
  }

  long sold() {
    return sold;
  }

  long bought() {
    return bought;
  }

  /** Returns the call of the gold token that allows Permit2. Anybody may send it. */
  Bytes approval() {
    return Permits.approval(key, app.from(), app.gold(), SwapApp.GOLD, Permit2.ADDRESS, FUNDS);
  }

  /** Signs a swap with a new nonce. */
  SignedOrder nextOrder() {
    nonce++;
    var data = Fixtures.swap(AMOUNT, MINIMUM, address());
    var permitted = new Permit2.TokenPermissions(app.gold(), BigInteger.valueOf(AMOUNT));
    var permit =
        new Permit2.Permit(permitted, BigInteger.valueOf(nonce), BigInteger.valueOf(DEADLINE));
    var order =
        new OrdersContract.Order(
            app.swap(),
            data,
            app.to(),
            app.silver(),
            BigInteger.valueOf(MINIMUM),
            relayer,
            BigInteger.ZERO);
    return Permits.order(key, app.from(), ORDERS, permit, order);
  }

  /**
   * Books the last order from the results of its xT.
   *
   * @throws IllegalStateException if their logs do not show that order
   */
  void book(List<LegReport> results) {
    for (var transaction : results.stream().flatMap(leg -> leg.transactions().stream()).toList()) {
      for (var log : transaction.logs()) {
        if (showsLastOrder(log)) {
          // The swap's return value follows the offset and the length of the event's `result`.
          var amountOut = log.data().slice(2 * AbiWord.SIZE, 3 * AbiWord.SIZE);
          bought += new BigInteger(1, amountOut.toArray()).longValueExact();
          sold += AMOUNT;
          return;
        }
      }
    }
    throw new IllegalStateException("the results do not show the order: " + results);
  }

  /** {@code OrderExecuted} is the only event of Orders. */
  private boolean showsLastOrder(LegReport.LogReport log) {
    return log.address().equals(ORDERS)
        && log.topics().get(1).equals(AbiWord.of(address()))
        && log.topics().get(2).equals(AbiWord.of(nonce));
  }
}
