package network.superblock.protocol.message.settlement;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;

/**
 * The ledger's record of settlement rollbacks. See docs/spec/publisher.md, "Settlement rollbacks".
 *
 * @param onL1 how many of L1's rollbacks have been applied. The rebuild of a refused superblock
 *     does not count
 * @param voidUpTo the last slot that was closed when the latest rollback or rebuild was applied; 0
 *     before the first
 * @param reverted the rollups whose settled heads went back, until they have all settled again
 * @param returnedBundles how many bundles of void superblocks have returned to the ledger so far
 */
public record RollBacks(
    long onL1, Slot voidUpTo, SortedSet<ChainId> reverted, long returnedBundles) {

  public static final RollBacks NONE =
      new RollBacks(0, new Slot(0), Collections.emptySortedSet(), 0);

  public RollBacks {
    if (onL1 < 0 || returnedBundles < 0) {
      throw new IllegalArgumentException("the counts of rollbacks must not be negative");
    }
    reverted = Collections.unmodifiableSortedSet(new TreeSet<>(reverted));
  }
}
