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
    var out = RollupV1.SettlementEvent.newBuilder().setOrdinal(event.ordinal());
    switch (event) {
      case SettlementEvent.RollBackSeen _ -> out.getRollBackSeenBuilder();
      case SettlementEvent.RollBackReorgedOut _ -> out.getRollBackReorgedOutBuilder();
      case SettlementEvent.RollBackFinalized finalized -> {
        var lastValid = finalized.lastValid();
        var rollBack =
            out.getRollBackFinalizedBuilder()
                .setLastValidNumber(lastValid.number().value())
                .setLastValidHash(write(lastValid.hash()))
                .setLastValidSlot(lastValid.slot().value())
                .setLastSuperblock(finalized.last().value());
        lastValid
            .heads()
            .forEach((chain, head) -> rollBack.addHeads(LedgerCodec.toWire(chain, head)));
        finalized.xts().forEach((id, xt) -> rollBack.addVoidXts(LedgerCodec.toWire(id, xt)));
      }
    }
    return out.build();
  }

  static SettlementEvent fromWire(RollupV1.SettlementEvent in) {
    var ordinal = in.getOrdinal();
    require(ordinal > 0, "ordinal", "is missing or exceeds 63 bits");
    return switch (in.getEventCase()) {
      case ROLL_BACK_SEEN -> new SettlementEvent.RollBackSeen(ordinal);
      case ROLL_BACK_REORGED_OUT -> new SettlementEvent.RollBackReorgedOut(ordinal);
      case ROLL_BACK_FINALIZED -> {
        var rollBack = in.getRollBackFinalized();
        yield new SettlementEvent.RollBackFinalized(
            ordinal,
            new SettlementEvent.SettledState(
                new SuperblockNumber(rollBack.getLastValidNumber()),
                hash(rollBack.getLastValidHash(), "last_valid_hash"),
                new Slot(rollBack.getLastValidSlot()),
                LedgerCodec.heads(rollBack.getHeadsList())),
            new SuperblockNumber(rollBack.getLastSuperblock()),
            LedgerCodec.xts(rollBack.getVoidXtsList(), "void_xts"));
      }
      case EVENT_NOT_SET -> throw new IllegalArgumentException("event is of no known kind");
    };
  }
}
