package network.superblock.protocol.slot;

import java.util.SortedSet;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.SlotOpening;
import network.superblock.protocol.message.SlotRecord;

/**
 * The state of an open slot.
 *
 * @param leftOut the rollups that could not settle with the slots before
 * @param next the sequence number of the next instance
 */
public record SlotRun(
    Slot slot,
    LedgerState ledger,
    SortedSet<ChainId> leftOut,
    SequenceNumber next,
    WaitingOffers offers) {

  static SlotRun opened(SlotOpening opening) {
    var ledger = LedgerState.of(opening.ledger());
    return new SlotRun(
        opening.slot(), ledger, ledger.leftOut(), new SequenceNumber(0), WaitingOffers.NONE);
  }

  InstanceId nextInstance() {
    return new InstanceId(slot, next);
  }

  SlotRun started() {
    return new SlotRun(slot, ledger, leftOut, next.next(), offers);
  }

  SlotRun decided(SlotRecord.Decided end) {
    return switch (end.decision()) {
      case Decision.Commit commit ->
          with(ledger.committed(end.instance(), end.xts(), commit)).with(offers.used(end.xts()));
      case Decision.Abort abort when end.putsOff() ->
          with(offers.putOff(end.xts(), abort.blamed()));
      case Decision.Abort _ -> with(offers.used(end.xts()));
    };
  }

  SlotRun with(LedgerState changed) {
    return new SlotRun(slot, changed, leftOut, next, offers);
  }

  SlotRun with(WaitingOffers changed) {
    return new SlotRun(slot, ledger, leftOut, next, changed);
  }
}
