package network.superblock.blockstore.domain.validation;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.PairChanges;

/** The result of validating a block against the xT commits and aborts in the slot topic. */
public sealed interface BlockValidity {

  /**
   * The block passed all checks that need no execution.
   *
   * @param head the block, with its mailbox roots for {@link ExpectedBlock#peers() the other
   *     rollups that take part in its xTs}
   * @param digests the hashes of the mailbox messages of each bundle in the block
   */
  record Valid(ChainHead head, SortedMap<InstanceId, Digests> digests, PairChanges pairs)
      implements BlockValidity {

    public Valid {
      digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
    }

    /** Creates the result for a valid block without mailbox root resets or incorrect xTs. */
    public Valid(ChainHead head, SortedMap<InstanceId, Digests> digests) {
      this(head, digests, PairChanges.NONE);
    }
  }

  /** The block is invalid. {@code detail} explains the violated rule to operators. */
  record Invalid(BlockFault fault, String detail) implements BlockValidity {}
}
