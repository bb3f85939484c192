package network.superblock.protocol.message;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;

/**
 * How far one rollup is accepted and settled.
 *
 * @param anchor the registered block from which the network follows the rollup
 * @param settled its block in the last superblock that has one of it, the anchor before; with all
 *     of its mailbox's roots
 * @param accepted the accepted blocks at which the rollup may settle, by the highest slot of an xT
 *     that the chain holds up to there: the last block of each. Closed slots count as 0. Their
 *     mailboxes hold the roots that changed since the entry before, the first one's since {@code
 *     settled}
 * @param outstanding xTs decided 1 that no accepted block of the rollup holds yet, each with the
 *     hash of the candidate block that was voted on
 * @param missedSeals at how many seals in a row it had outstanding xTs of a slot sealed before; 0
 *     as soon as it has none. An outage of the whole network adds one at most
 */
public record RollupLedger(
    BlockRef anchor,
    Membership membership,
    ChainHead settled,
    SortedMap<Slot, ChainHead> accepted,
    SortedMap<InstanceId, Hash32> outstanding,
    int missedSeals) {

  public enum Membership {
    /** The registry lists the rollup as active in this slot. */
    ACTIVE,
    /** The rollup is no longer active. It stays in the slots while it has outstanding xTs. */
    LEFT,
    /** A settlement rollback has excluded it for good; see docs/protocol.md, P10. */
    RETIRED
  }

  public RollupLedger {
    accepted = Collections.unmodifiableSortedMap(new TreeMap<>(accepted));
    outstanding = Collections.unmodifiableSortedMap(new TreeMap<>(outstanding));
  }

  /** Returns the last accepted block. An unsettled one has only the roots that changed. */
  public ChainHead head() {
    return accepted.isEmpty() ? settled : accepted.sequencedValues().getLast();
  }
}
