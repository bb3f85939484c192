package network.superblock.protocol.message.block;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;

/**
 * The changes of a rollup's mailbox that no committed xT made. Each one suspends its pair.
 *
 * @param reset the peers towards which the rollup's admin has reset the roots
 * @param disturbed the peers towards which the roots are no longer known to be right
 */
public record PairChanges(SortedSet<ChainId> reset, SortedSet<ChainId> disturbed) {
  public static final PairChanges NONE =
      new PairChanges(Collections.emptySortedSet(), Collections.emptySortedSet());

  public PairChanges {
    reset = Collections.unmodifiableSortedSet(new TreeSet<>(reset));
    disturbed = Collections.unmodifiableSortedSet(new TreeSet<>(disturbed));
  }
}
