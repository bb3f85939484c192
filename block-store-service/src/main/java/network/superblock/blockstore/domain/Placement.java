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
 * The effect of an accepted OP block on the mailbox. The store keeps it until the rollup has
 * finalized the block, because a rewind must undo it.
 *
 * @param before all mailbox roots of the block's parent
 * @param xts the xTs that the block holds, as the rollup owes them if the block is dropped
 * @param reset the peers towards which the block has reset the roots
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
