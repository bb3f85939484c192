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
 * One rollup's progress in block acceptance and settlement.
 *
 * @param anchor the registered block from which the network follows the rollup
 * @param settled the latest block in a superblock, or else the anchor, with all mailbox roots
 * @param accepted the accepted blocks that could become the settled head. A slot maps to the newest
 *     block whose chain has its latest xT in that slot. Key 0 stands for all closed slots. Each
 *     entry lists only the mailbox roots that changed since the previous entry or the settled block
 * @param outstanding the committed bundles not yet in an accepted block, each with the hash of its
 *     candidate block, or of the dropped block that contained it
 * @param missedSeals for how many slots in a row the rollup was behind at the seal: it had not
 *     included an earlier slot's xTs, or had just rewound. A network-wide outage adds at most one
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
    /** The rollup is deactivated, but participates until it has included its committed xTs. */
    LEFT,
    /** The rollup is permanently excluded after an L1 rollback. See docs/spec/publisher.md, P10. */
    RETIRED
  }

  public RollupLedger {
    accepted = Collections.unmodifiableSortedMap(new TreeMap<>(accepted));
    outstanding = Collections.unmodifiableSortedMap(new TreeMap<>(outstanding));
  }

  /** Creates the settlement state of a rollup that has never had a reorg. */
  public RollupLedger(
      BlockRef anchor,
      Membership membership,
      ChainHead settled,
      SortedMap<Slot, ChainHead> accepted,
      SortedMap<InstanceId, Hash32> outstanding,
      int missedSeals) {
    this(anchor, membership, settled, accepted, outstanding, missedSeals, Rewinds.NONE);
  }

  /**
   * Returns the rollup's last accepted block. If it has not settled yet, its mailbox roots may be
   * incomplete, because only changed roots are recorded.
   */
  public ChainHead head() {
    return accepted.isEmpty() ? settled : accepted.sequencedValues().getLast();
  }
}
