package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.SmartAccounts.call;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.order.UnsignedOrder.Minimum;
import network.superblock.api.xt.XtReason;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.OrdersContract;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.testkit.ProblemAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The relayer quotes only an order that would pay what its user expects. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrderQuotesIT {

  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);
  private static final Address ORDERS = OrdersContract.address(MAILBOX);

  private final TestDevnet network;
  private final TokenPair token;
  private final Address user;

  OrderQuotesIT(TestDevnet network) {
    this.network = network;
    this.token = new TokenPair(network, network.newUser(), 500);
    this.user = token.newWallet(100).address();
  }

  @Test
  void aMinimumOnAnotherRollupMustBeMetInItsOwnToken() {
    var signed = order(token.on(A), TokenPair.transferTo(B, user, 10));

    for (var order : List.of(signed, signed.asOnchain())) {
      assertMet(order, minimum(B, token.on(B), 10));
      assertMissed(order, minimum(B, token.on(B), 11), 10);
      assertMissed(order, minimum(B, Address.ZERO, 1), 0);
      assertMissed(order, minimum(B, Address.fromHex("ee".repeat(20)), 1), 0);
    }
    assertThat(network.quote(signed.withReceive(minimum(B, token.on(B), 10))).quote())
        .as("the reusable quote")
        .isNotNull();
  }

  @Test
  void aMinimumOnTheOrdersOwnRollupCountsNeitherTheBalanceNorTheRestOfTheInput() {
    var signed = order(token.on(A), TokenPair.transferTo(B, user, 4));

    for (var order : List.of(signed, signed.asOnchain())) {
      assertMissed(order, minimum(A, token.on(A), 1), 0);
      assertMissed(order, minimum(A, Address.ZERO, 1), 0);
    }
  }

  @Test
  void anOnchainOrderMustFailOutsideItsXt() {
    var strict = introduction(/* allowsFailure= */ false);
    var lenient = introduction(/* allowsFailure= */ true);

    for (var input : List.of(token.on(A), Address.ZERO)) {
      var safe =
          new UnsignedOrder(A, user, input, BigInteger.TEN, Multicall3.ADDRESS, strict, ORDERS);
      var unsafe =
          new UnsignedOrder(A, user, input, BigInteger.TEN, Multicall3.ADDRESS, lenient, ORDERS);
      if (input.equals(Address.ZERO)) {
        safe = withoutValue(safe);
        unsafe = withoutValue(unsafe);
      }
      assertThat(network.quote(safe.asOnchain()).refundFee()).isNotNull();
      assertThat(reasonOf(unsafe.asOnchain()).summary()).contains("outside an xT");
    }
  }

  /** Multicall3's {@code aggregate3} is payable, but would keep the ether. */
  private static UnsignedOrder withoutValue(UnsignedOrder it) {
    return new UnsignedOrder(
        A, it.user(), it.token(), BigInteger.ZERO, it.app(), it.data(), ORDERS);
  }

  private Bytes introduction(boolean allowsFailure) {
    var introduce = call("introduce(uint256,address)", B.value(), token.on(A));
    return Multicall3.aggregate3(List.of(new Multicall3.Call(BRIDGE, allowsFailure, introduce)));
  }

  private UnsignedOrder order(Address app, Bytes data) {
    return new UnsignedOrder(A, user, token.on(A), BigInteger.TEN, app, data, ORDERS);
  }

  private Minimum minimum(ChainId chain, Address received, long atLeast) {
    return new Minimum(chain, received, user, BigInteger.valueOf(atLeast));
  }

  private void assertMet(UnsignedOrder order, Minimum minimum) {
    assertThat(network.quote(order.withReceive(minimum)).fee()).isNotNull();
  }

  private void assertMissed(UnsignedOrder order, Minimum minimum, long received) {
    var reason = reasonOf(order.withReceive(minimum));
    assertThat(reason.summary()).contains("ReceivedTooLittle");
    assertThat(reason.chains()).containsExactly(minimum.chainId());
    assertThat(reason.revertData())
        .isEqualTo(
            call(
                "ReceivedTooLittle(uint256,uint256)",
                received,
                minimum.atLeast().longValueExact()));
  }

  private XtReason reasonOf(UnsignedOrder order) {
    return requireNonNull(
        ProblemAssertions.assertRefused(() -> network.quote(order), 422, "would-fail").reason());
  }
}
