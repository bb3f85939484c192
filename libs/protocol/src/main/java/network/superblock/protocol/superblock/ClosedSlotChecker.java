package network.superblock.protocol.superblock;

import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;

/**
 * Follows the slot topic and validates each closed slot's superblock. The record that opens a slot
 * carries the settlement state, so reading can resume at any such record.
 */
public final class ClosedSlotChecker {

  private Optional<SettledState> settled;
  private long rollBacks;
  private boolean hasRefused;

  private ClosedSlotChecker(Optional<SettledState> settled) {
    this.settled = settled;
  }

  /** Creates a superblock checker that reads the publisher's log from genesis. */
  public static ClosedSlotChecker atGenesis(SettledState genesis) {
    return new ClosedSlotChecker(Optional.of(genesis));
  }

  /** Creates a superblock checker that starts mid-log, at the next record that opens a slot. */
  public static ClosedSlotChecker resuming() {
    return new ClosedSlotChecker(Optional.empty());
  }

  /**
   * Applies the slot topic's next record. If it closes a slot, checks that slot's superblock.
   *
   * @param at when the record was written
   * @throws IllegalStateException if the log has a gap or belongs to another network
   */
  public Optional<SlotCheckResult> read(SlotRecord record, Instant at) {
    if (record instanceof Opens opens) {
      start(opens);
    }
    if (record instanceof SlotClosed closed) {
      return settled.map(before -> check(before, closed, at));
    }
    return Optional.empty();
  }

  private void start(Opens opens) {
    var ledger = opens.opening().ledger();
    // A refused record may not say what the leader has built, so the next ledger need not match it.
    if (opens instanceof StartSlot && !hasRefused) {
      settled.ifPresent(known -> requireToFollow(known, ledger));
    }

    var heads = new TreeMap<ChainId, ChainHead>();
    ledger
        .rollups()
        .forEach((chain, rollup) -> {
          if (rollup.membership() != Membership.RETIRED) {
            heads.put(chain, rollup.settled());
          }
        });
    settled = Optional.of(new SettledState(ledger.number(), ledger.hash(), ledger.built(), heads));
    rollBacks = ledger.rollBacks().onL1();
    hasRefused = false;
  }

  private SlotCheckResult check(SettledState before, SlotClosed closed, Instant at) {
    var slot = PrePublishCheck.of(before, rollBacks, closed, at);
    if (slot instanceof SlotCheckResult.Built built) {
      settled = Optional.of(built.settled());
    }
    hasRefused |= slot instanceof SlotCheckResult.Unsound;
    return slot;
  }

  private static void requireToFollow(SettledState known, Ledger ledger) {
    if (!known.number().equals(ledger.number()) || !known.hash().equals(ledger.hash())) {
      throw new IllegalStateException(
          "a slot starts after superblock %s %s, but this service knows the superblocks up to %s %s"
              .formatted(ledger.number(), ledger.hash(), known.number(), known.hash()));
    }
  }
}
