package network.superblock.protocol.message.settlement;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.block.ChainHead;

/**
 * How far one rollup is accepted and settled.
 *
 * @param anchor the registered block from which the network follows the rollup
 * @param settled its latest block in a superblock, or the anchor if there is none yet; it has all
 *     of its mailbox's roots
 * @param accepted the accepted blocks at which the rollup may settle. A block's key is the latest
 *     slot of any xT in the chain up to that block, or 0 if that slot is closed. Each key keeps
 *     only its newest block. An entry holds only the mailbox roots that changed since the previous
 *     entry, or since {@code settled} for the first
 * @param outstanding xTs decided 1 that no accepted block of the rollup holds yet, each with the
 *     hash of the candidate block that was voted on, or of the dropped block that held it
 * @param missedSeals counts the seals in a row at which it still owed xTs of an earlier slot, or
 *     had just rewound; 0 otherwise. An outage of the whole network adds one at most
 */
public record RollupLedger(
    BlockRef anchor,
    Membership membership,
    ChainHead settled,
    SortedMap<Slot, ChainHead> accepted,
    SortedMap<InstanceId, Hash32> outstanding,
    int missedSeals,
    Rewinds rewinds) {

  public enum Membership {
    /** The registry lists the rollup as active in this slot. */
    ACTIVE,
    /** The rollup is no longer active. It stays in the slots while it has outstanding xTs. */
    LEFT,
    /** A settlement rollback has excluded it for good; see docs/spec/publisher.md, P10. */
    RETIRED
  }

  public RollupLedger {
    accepted = Collections.unmodifiableSortedMap(new TreeMap<>(accepted));
    outstanding = Collections.unmodifiableSortedMap(new TreeMap<>(outstanding));
  }

  /** Makes the ledger of a rollup that has never rewound. */
  public RollupLedger(
      BlockRef anchor,
      Membership membership,
      ChainHead settled,
      SortedMap<Slot, ChainHead> accepted,
      SortedMap<InstanceId, Hash32> outstanding,
      int missedSeals) {
    this(anchor, membership, settled, accepted, outstanding, missedSeals, Rewinds.NONE);
  }

  /** Returns the last accepted block. An unsettled one has only the roots that changed. */
  public ChainHead head() {
    return accepted.isEmpty() ? settled : accepted.sequencedValues().getLast();
  }
}
