package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.require;
import static network.superblock.messages.codec.Scalars.requireAtMost;
import static network.superblock.messages.codec.Scalars.slot;
import static network.superblock.messages.codec.Scalars.write;
import static network.superblock.messages.codec.Scalars.xtId;

import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtRequest;

/** Converts xT requests and cancellations to and from protobuf. */
final class XtCodec {

  // These limits on an xT's size only protect the decoder. The queue enforces tighter ones.
  private static final int MAX_LEGS = 256;
  private static final int MAX_TRANSACTIONS = 1024;

  private XtCodec() {}

  static RollupV1.XTRequest toWire(XtRequest request) {
    var out = RollupV1.XTRequest.newBuilder();
    for (var leg : request.transactions()) {
      out.addTransactions(
          RollupV1.TransactionRequest.newBuilder()
              .setChainId(write(leg.chain()))
              .addAllTransaction(write(leg.transactions())));
    }
    return out.build();
  }

  /** Reads an xT, and refuses an unknown field, because the xT's id would not cover it. */
  static XtRequest fromWire(RollupV1.XTRequest in) {
    require(in.getUnknownFields().asMap().isEmpty(), "xt_request", "has an unknown field");
    requireAtMost(MAX_LEGS, in.getTransactionsList(), "transactions");
    return new XtRequest(in.getTransactionsList().stream().map(XtCodec::leg).toList());
  }

  private static TransactionRequest leg(RollupV1.TransactionRequest in) {
    require(in.getUnknownFields().asMap().isEmpty(), "transactions", "has an unknown field");
    return new TransactionRequest(
        Scalars.chainId(in.getChainId(), "chain_id"),
        Scalars.bytes(in.getTransactionList(), MAX_TRANSACTIONS, "transaction"));
  }

  static RollupV1.XtID toWire(XtId xt) {
    return RollupV1.XtID.newBuilder().setHash(write(xt)).build();
  }

  static XtId fromWire(RollupV1.XtID in) {
    return xtId(in.getHash());
  }

  static RollupV1.XtCancellation toWire(XtCancellation cancellation) {
    return RollupV1.XtCancellation.newBuilder()
        .setSlot(cancellation.slot().value())
        .setXtId(write(cancellation.xt()))
        .build();
  }

  static XtCancellation fromWire(RollupV1.XtCancellation in) {
    return new XtCancellation(slot(in.getSlot()), xtId(in.getXtId()));
  }
}
