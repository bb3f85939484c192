package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.require;
import static network.superblock.messages.codec.Scalars.slot;
import static network.superblock.messages.codec.Scalars.write;

import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SuperblockStatus;

/** Converts superblock statuses and settlement rollbacks to and from protobuf. */
final class SettlementCodec {

  private SettlementCodec() {}

  static RollupV1.SuperblockStatus toWire(SuperblockStatus status) {
    var out =
        RollupV1.SuperblockStatus.newBuilder()
            .setNumber(status.number().value())
            .setHash(write(status.hash()));
    switch (status) {
      case SuperblockStatus.Sent s ->
          out.getSentBuilder().setSlot(s.slot().value()).setL1Transaction(write(s.l1Transaction()));
      case SuperblockStatus.Included s ->
          out.getIncludedBuilder()
              .setSlot(s.slot().value())
              .setL1Transaction(write(s.l1Transaction()))
              .setL1Block(LedgerCodec.toWire(s.l1Block()));
      case SuperblockStatus.Finalized s ->
          out.getFinalizedBuilder()
              .setSlot(s.slot().value())
              .setL1Transaction(write(s.l1Transaction()))
              .setL1Block(LedgerCodec.toWire(s.l1Block()));
      case SuperblockStatus.Reorged _ -> out.getReorgedBuilder();
    }
    return out.build();
  }

  static SuperblockStatus fromWire(RollupV1.SuperblockStatus in) {
    var number = new SuperblockNumber(in.getNumber());
    var hash = hash(in.getHash(), "hash");
    return switch (in.getStatusCase()) {
      case SENT ->
          new SuperblockStatus.Sent(
              number,
              hash,
              slot(in.getSent().getSlot()),
              hash(in.getSent().getL1Transaction(), "l1_transaction"));
      case INCLUDED ->
          new SuperblockStatus.Included(
              number,
              hash,
              slot(in.getIncluded().getSlot()),
              hash(in.getIncluded().getL1Transaction(), "l1_transaction"),
              LedgerCodec.fromWire(in.getIncluded().hasL1Block(), in.getIncluded().getL1Block()));
      case FINALIZED ->
          new SuperblockStatus.Finalized(
              number,
              hash,
              slot(in.getFinalized().getSlot()),
              hash(in.getFinalized().getL1Transaction(), "l1_transaction"),
              LedgerCodec.fromWire(in.getFinalized().hasL1Block(), in.getFinalized().getL1Block()));
      case REORGED -> new SuperblockStatus.Reorged(number, hash);
      case STATUS_NOT_SET -> throw new IllegalArgumentException("status is of no known kind");
    };
  }

  static RollupV1.SettlementEvent toWire(SettlementEvent event) {
    var out = RollupV1.SettlementEvent.newBuilder();
    if (event instanceof SettlementEvent.OnL1 onL1) {
      out.setOrdinal(onL1.ordinal());
    }
    switch (event) {
      case SettlementEvent.RollBackSeen _ -> out.getRollBackSeenBuilder();
      case SettlementEvent.RollBackReorgedOut _ -> out.getRollBackReorgedOutBuilder();
      case SettlementEvent.RollBackFinalized(_, var lastValid) ->
          out.setRollBackFinalized(toWire(lastValid));
      case SettlementEvent.RebuildRequested(var refused, var lastValid) ->
          out.getRebuildRequestedBuilder()
              .setRefusedSlot(refused.value())
              .setLastValid(toWire(lastValid));
      case SettlementEvent.VoidXts(var from, var to, var xts) -> {
        var batch = out.getVoidXtsBuilder().setFrom(from).setTo(to);
        xts.forEach((id, xt) -> batch.addXts(LedgerCodec.toWire(id, xt)));
      }
    }
    return out.build();
  }

  static SettlementEvent fromWire(RollupV1.SettlementEvent in) {
    return switch (in.getEventCase()) {
      case ROLL_BACK_SEEN -> new SettlementEvent.RollBackSeen(ordinalOf(in));
      case ROLL_BACK_REORGED_OUT -> new SettlementEvent.RollBackReorgedOut(ordinalOf(in));
      case ROLL_BACK_FINALIZED ->
          new SettlementEvent.RollBackFinalized(ordinalOf(in), fromWire(in.getRollBackFinalized()));
      case REBUILD_REQUESTED ->
          new SettlementEvent.RebuildRequested(
              slot(in.getRebuildRequested().getRefusedSlot()),
              fromWire(in.getRebuildRequested().getLastValid()));
      case VOID_XTS ->
          new SettlementEvent.VoidXts(
              in.getVoidXts().getFrom(),
              in.getVoidXts().getTo(),
              LedgerCodec.xts(in.getVoidXts().getXtsList(), "xts"));
      case EVENT_NOT_SET -> throw new IllegalArgumentException("event is of no known kind");
    };
  }

  private static long ordinalOf(RollupV1.SettlementEvent in) {
    require(in.getOrdinal() > 0, "ordinal", "is missing or exceeds 63 bits");
    return in.getOrdinal();
  }

  private static RollupV1.SettlementEvent.SettledState toWire(SettlementEvent.SettledState state) {
    var out =
        RollupV1.SettlementEvent.SettledState.newBuilder()
            .setNumber(state.number().value())
            .setHash(write(state.hash()))
            .setSlot(state.slot().value());
    state.heads().forEach((chain, head) -> out.addHeads(LedgerCodec.toWire(chain, head)));
    return out.build();
  }

  private static SettlementEvent.SettledState fromWire(RollupV1.SettlementEvent.SettledState in) {
    return new SettlementEvent.SettledState(
        new SuperblockNumber(in.getNumber()),
        hash(in.getHash(), "hash"),
        new Slot(in.getSlot()),
        LedgerCodec.heads(in.getHeadsList()));
  }
}
