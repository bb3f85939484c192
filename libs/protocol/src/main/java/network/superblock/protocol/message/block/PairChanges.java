package network.superblock.protocol.message.block;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;

/**
 * The changes that a block made to a rollup's mailbox roots outside any committed xT. The network
 * suspends xTs between this rollup and each rollup listed here.
 *
 * @param reset the other rollups for which the mailbox's admin has reset the roots
 * @param disturbed the other rollups for which the roots may now be wrong
 */
public record PairChanges(SortedSet<ChainId> reset, SortedSet<ChainId> disturbed) {
  public static final PairChanges NONE =
      new PairChanges(Collections.emptySortedSet(), Collections.emptySortedSet());

  public PairChanges {
    reset = Collections.unmodifiableSortedSet(new TreeSet<>(reset));
    disturbed = Collections.unmodifiableSortedSet(new TreeSet<>(disturbed));
  }
}
