package network.superblock.protocol.message.block;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;

/**
 * A rollup's mailbox changes that no committed xT caused. They suspend xTs between this rollup and
 * each listed one.
 *
 * @param reset the rollups for which the admin has reset the mailbox roots
 * @param disturbed the rollups for which the mailbox roots may now be incorrect
 */
public record PairChanges(SortedSet<ChainId> reset, SortedSet<ChainId> disturbed) {
  public static final PairChanges NONE =
      new PairChanges(Collections.emptySortedSet(), Collections.emptySortedSet());

  public PairChanges {
    reset = Collections.unmodifiableSortedSet(new TreeSet<>(reset));
    disturbed = Collections.unmodifiableSortedSet(new TreeSet<>(disturbed));
  }
}
