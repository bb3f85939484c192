package network.superblock.protocol.message.settlement;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.block.LostBundle;

/**
 * The reorgs of an OP rollup, as tracked for settlement.
 *
 * @param count the number of reorgs that the block store has applied
 * @param last the slot in which the leader learned of the last reorg; 0 before the first
 * @param lost the committed xTs that were reorged out and have not been included again
 */
public record Rewinds(long count, Slot last, SortedMap<InstanceId, LostBundle> lost) {
  /**
   * The maximum number of xTs that a rollup must include again after a reorg. This bounds the
   * settlement state that the publisher writes to Kafka in each slot.
   */
  public static final int MAX_LOST_XTS = 10_000;

  public static final Rewinds NONE = new Rewinds(0, new Slot(0), Collections.emptySortedMap());

  public Rewinds {
    if (count < 0) {
      throw new IllegalArgumentException("rewinds must not be negative");
    }
    lost = Collections.unmodifiableSortedMap(new TreeMap<>(lost));
  }
}
