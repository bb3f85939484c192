package network.superblock.protocol.message;

import java.time.Instant;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.mailbox.MailboxRoots;

/**
 * A rollup's block and its mailbox there.
 *
 * @param timestamp the block's own, in whole seconds
 */
public record ChainHead(BlockNumber number, Hash32 hash, Instant timestamp, MailboxRoots mailbox) {

  public BlockRef ref() {
    return new BlockRef(number, hash);
  }
}
