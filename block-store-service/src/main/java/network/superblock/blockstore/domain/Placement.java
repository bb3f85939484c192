package network.superblock.blockstore.domain;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.mailbox.MailboxRoots;

/**
 * Undo data for an accepted OP block: its effect on the mailbox. Kept until the block is finalized,
 * in case of a rewind.
 *
 * @param before all mailbox roots at the block's parent
 * @param xts the block's xTs, which must be included again if the block is dropped
 * @param reset the peers whose mailbox roots the block reset
 */
public record Placement(
    ChainId chain,
    BlockRef block,
    MailboxRoots before,
    SortedMap<InstanceId, BundleProgress.Lost> xts,
    SortedSet<ChainId> reset) {
  public Placement {
    xts = Collections.unmodifiableSortedMap(new TreeMap<>(xts));
    reset = Collections.unmodifiableSortedSet(new TreeSet<>(reset));
  }
}
