package network.superblock.protocol.message.block;

import java.time.Instant;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.mailbox.MailboxRoots;

/**
 * A rollup's block and the mailbox roots after it.
 *
 * @param timestamp the block's timestamp, in whole seconds
 * @param signature the sequencer's signature; only a signed head can settle
 */
public record ChainHead(
    BlockNumber number,
    Hash32 hash,
    Instant timestamp,
    MailboxRoots mailbox,
    HeadSignature signature) {

  /** Creates a chain head without a sequencer's signature, as for a rollup's starting block. */
  public ChainHead(BlockNumber number, Hash32 hash, Instant timestamp, MailboxRoots mailbox) {
    this(number, hash, timestamp, mailbox, HeadSignature.NONE);
  }

  public ChainHead with(MailboxRoots roots) {
    return new ChainHead(number, hash, timestamp, roots, signature);
  }

  public ChainHead with(HeadSignature signed) {
    return new ChainHead(number, hash, timestamp, mailbox, signed);
  }

  public BlockRef ref() {
    return new BlockRef(number, hash);
  }
}
