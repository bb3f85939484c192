package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.XtSigner;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.XtRequest;

/** Turns orders into xTs that the relayer's keys sign and pay for. Thread-safe. */
final class OrderXts {

  private final XtSigner signer;

  OrderXts(RelayerProperties settings, InstantSource clock) {
    this.signer =
        new XtSigner(settings.mailbox(), settings.signingKeys(), clock)
            .withMaxFee(new Wei(settings.maxCost()));
  }

  /**
   * Returns the unsigned xT that executes an order on its source rollup. The queue adds the legs on
   * other rollups when it prepares the xT.
   */
  UnsignedXt calls(AuthorizedOrder order, Address sender, Instant deadline) {
    var calls = List.of(UnsignedCall.of(sender, order.contracts().orders(), order.execution()));
    return new UnsignedXt(
        List.of(new UnsignedLeg(order.chainId(), calls)), deadline.getEpochSecond(), sender);
  }

  /**
   * Returns an order's calls with the tip per gas raised by a third. This is for orders that carry
   * a token permit: if another order executes the permit first, this one uses less gas than
   * simulated, and its total tip could fall below the rollup's minimum.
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
