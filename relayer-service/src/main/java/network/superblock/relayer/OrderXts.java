package network.superblock.relayer;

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

/** Turns orders into xTs that the relayer's keys sign and pay for. Safe for many threads. */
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

  /** Signs as {@link XtSigner#sign} does. */
  XtRequest sign(UnsignedXt calls, PreparedXt prepared) {
    return signer.sign(calls, prepared);
  }
}
