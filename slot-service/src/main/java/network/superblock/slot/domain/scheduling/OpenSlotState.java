package network.superblock.slot.domain.scheduling;

import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.slot.domain.ledger.LedgerState;

/**
 * The state of a slot that still accepts xTs.
 *
 * @param leftOut the rollups that still have unsettled xTs from earlier slots
 * @param next the sequence number that the slot's next two-phase commit will get
 */
public record OpenSlotState(
    Slot slot,
    LedgerState ledger,
    SortedSet<ChainId> leftOut,
    SequenceNumber next,
    WaitingOffers offers) {

  public static OpenSlotState opened(SlotOpening opening) {
    var ledger = LedgerState.of(opening.ledger());
    return new OpenSlotState(
        opening.slot(), ledger, ledger.leftOut(), new SequenceNumber(0), WaitingOffers.NONE);
  }

  public InstanceId nextInstance() {
    return new InstanceId(slot, next);
  }

  public OpenSlotState started(SlotRecord.StartSc start) {
    return new OpenSlotState(slot, ledger, leftOut, next.next(), offers.started(start));
  }

  public OpenSlotState decided(SlotRecord.Decided end, SortedSet<ChainId> participants) {
    return switch (end.decision()) {
      case Decision.Commit commit -> with(ledger.committed(end.instance(), end.xts(), commit));
      case Decision.Abort abort -> with(ledger.aborted(abort.reason(), participants));
    };
  }

  public OpenSlotState with(LedgerState changed) {
    return new OpenSlotState(slot, changed, leftOut, next, offers);
  }

  public OpenSlotState with(WaitingOffers changed) {
    return new OpenSlotState(slot, ledger, leftOut, next, changed);
  }
}
