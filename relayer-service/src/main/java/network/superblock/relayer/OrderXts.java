package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.XtSigner;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.XtRequest;

/** Turns orders into xTs that the relayer's keys sign and pay for. Thread-safe. */
final class OrderXts {

  private final Address orders;
  private final XtSigner signer;

  OrderXts(RelayerProperties settings, InstantSource clock) {
    var mailbox = Address.fromHex(settings.mailbox());
    this.orders = OrdersContract.address(mailbox);
    this.signer =
        new XtSigner(mailbox, settings.signingKeys(), clock)
            .withMaxFee(new Wei(settings.maxCost()));
  }

  /** Returns the calls of an order. The network adds those of the rollups that its app calls. */
  UnsignedXt calls(SignedOrder signed, Address sender, Instant deadline) {
    var calls = List.of(UnsignedCall.of(sender, orders, signed.execution()));
    return new UnsignedXt(
        List.of(new UnsignedLeg(signed.chainId(), calls)), deadline.getEpochSecond(), sender);
  }

  /**
   * Returns an order's calls with the prepared tip raised by a third, so tips still suffice if gas
   * use drops by half instead of by a third. An order with an approval needs this, because another
   * order may pay for the permit and the executor contract first.
   */
  static UnsignedXt withHigherTip(UnsignedXt calls, PreparedXt prepared) {
    var home = calls.legs().getFirst();
    var call = home.calls().getFirst();
    var tip =
        requireNonNull(prepared.legs()).getFirst().transactions().getFirst().maxPriorityFeePerGas();
    var raised =
        new UnsignedCall(
            call.from(), call.to(), null, call.data(), null, null, tip + Math.ceilDiv(tip, 3));
    return new UnsignedXt(
        List.of(new UnsignedLeg(home.chainId(), List.of(raised))),
        calls.deadline(),
        calls.serveFrom());
  }

  XtRequest sign(UnsignedXt calls, PreparedXt prepared) {
    return signer.sign(calls, prepared);
  }
}
