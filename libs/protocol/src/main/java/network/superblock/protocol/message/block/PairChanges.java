package network.superblock.protocol.message.block;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;

/**
 * Mailbox changes not caused by a committed xT. Each suspends xTs with the affected peer rollup.
 *
 * @param reset the peers whose mailbox roots the rollup's admin has reset
 * @param disturbed the peers whose mailbox roots may now be incorrect
 */
public record PairChanges(SortedSet<ChainId> reset, SortedSet<ChainId> disturbed) {
  public static final PairChanges NONE =
      new PairChanges(Collections.emptySortedSet(), Collections.emptySortedSet());

  public PairChanges {
    reset = Collections.unmodifiableSortedSet(new TreeSet<>(reset));
    disturbed = Collections.unmodifiableSortedSet(new TreeSet<>(disturbed));
  }
}
