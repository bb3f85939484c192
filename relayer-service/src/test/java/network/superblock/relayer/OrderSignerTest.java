package network.superblock.relayer;

import static java.util.Objects.requireNonNull;
import static network.superblock.relayer.Samples.A;
import static network.superblock.relayer.Samples.B;
import static network.superblock.relayer.Samples.MAILBOX;
import static network.superblock.relayer.Samples.NOW;
import static network.superblock.relayer.Samples.SIGNED;
import static network.superblock.relayer.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.PreparedXt.PreparedTransaction;
import network.superblock.api.xt.TransactionPosition;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.XtRequest;
import network.superblock.relayer.orders.OrderSigner;
import org.junit.jupiter.api.Test;

/** Checks what the relayer asks of its signer. The client's XtSignerTest plays hostile networks. */
class OrderSignerTest {

  private static final Address SENDER = SigningKey.fromHex(key(1)).address();
  private static final Instant DEADLINE = NOW.plusSeconds(60);

  private final OrderSigner xts =
      new OrderSigner(
          MAILBOX, List.of(SigningKey.fromHex(key(1))), Samples.MAX_COST, InstantSource.fixed(NOW));

  @Test
  void anOrderMayNotBeUnsafeAlone() {
    assertThatThrownBy(() -> sign(SIGNED, 10, List.of(new TransactionPosition(A, 0))))
        .hasMessageContaining("run alone");
  }

  @Test
  void theGasOfAnOrderCostsAtMostWhatTheSettingsAllow() {
    assertThat(sign(SIGNED, 1_000_000_000, List.of()).chains()).containsExactly(A, B);
    assertThatThrownBy(() -> sign(SIGNED, 1_000_000_001, List.of()))
        .hasMessageContaining("may cost");
  }

  @Test
  void aHigherTipAppliesOnlyOnTheOrdersOwnRollup() {
    var calls = xts.calls(Samples.authorized(SIGNED), SENDER, DEADLINE);

    var xt = xts.sign(calls, xts.withHigherTip(prepared(calls, 100, 30, List.of())));

    assertThat(Stream.of(A, B))
        .extracting(
            chain -> TransactionDecoder.tipOf(xt.transactionsOn(chain).getLast(), Wei.of(70)))
        .containsExactly(Wei.of(40), Wei.of(30));
  }

  /** Signs a response in which each transaction has 500,000 gas at this price. */
  private XtRequest sign(SignedOrder order, long feeCap, List<TransactionPosition> unsafeAlone) {
    var calls = xts.calls(Samples.authorized(order), SENDER, DEADLINE);
    return xts.sign(calls, prepared(calls, feeCap, unsafeAlone));
  }

  /** Responds as the queue does for an app that calls B. */
  static PreparedXt prepared(UnsignedXt calls, long feeCap, List<TransactionPosition> unsafeAlone) {
    return prepared(calls, feeCap, 0, unsafeAlone);
  }

  private static PreparedXt prepared(
      UnsignedXt calls, long feeCap, long tip, List<TransactionPosition> unsafeAlone) {
    var sender = requireNonNull(calls.serveFrom());
    var deadline =
        Instant.ofEpochSecond(
            Objects.requireNonNullElse(calls.deadline(), DEADLINE.getEpochSecond()));
    var called = requireNonNull(calls.legs().getFirst().calls().getFirst().to());
    var isOrder = AppContracts.withOrders(MAILBOX, called).isPresent();
    var serve =
        isOrder
            ? UnsignedCall.of(sender, called, OrdersContract.serve(A, List.of(A)))
            : UnsignedCall.of(
                sender,
                CallRouterContract.address(Samples.MAILBOX),
                CallRouterContract.serve(List.of(A)));
    var all = new ArrayList<XtBinding.Unsigned>();
    var legs = new ArrayList<PreparedLeg>();
    for (var leg : List.of(calls.legs().getFirst(), new UnsignedLeg(B, List.of(serve)))) {
      var prepared = new ArrayList<PreparedTransaction>();
      for (var call : leg.calls()) {
        var body =
            new Transaction(
                Transaction.Type.DYNAMIC_FEE,
                prepared.size(),
                500_000,
                Wei.of(feeCap),
                Wei.of(tip),
                Optional.ofNullable(call.to()),
                Wei.ZERO,
                call.input(),
                List.of());
        all.add(new XtBinding.Unsigned(leg.chainId(), sender, body));
        prepared.add(
            PreparedTransaction.of(leg.chainId(), sender, body, PreparedXt.Format.STANDARD));
      }
      var result =
          new PreparedXt.PredictedResult(300_000, "1000000", Bytes.EMPTY, List.of(), false);
      legs.add(
          new PreparedLeg(leg.chainId(), prepared, Collections.nCopies(prepared.size(), result)));
    }
    var hash = XtBinding.of(new NetworkId("test"), deadline, all).hash();
    var binding = new PreparedXt.Binding("test", hash, deadline.getEpochSecond());
    return new PreparedXt(true, null, binding, legs, unsafeAlone, null, null);
  }
}
