package network.superblock.cli.audit.domain;

import java.time.Instant;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;

/**
 * A rollup's head block as recorded on L1, where the sequencer's signature was verified.
 *
 * @param number the block's height
 * @param mailboxRoots the hash of all of the mailbox's roots after the block
 * @param rewinds how many reorgs the sequencer had declared when it signed the block
 * @param publishedAt the timestamp of the L1 block
 */
public record SettledHead(
    SuperblockNumber superblock,
    ChainId chain,
    long number,
    Hash32 hash,
    Hash32 mailboxRoots,
    long rewinds,
    Instant publishedAt) {

  String text() {
    return "block %d (%s) of rollup %s in superblock %s".formatted(number, hash, chain, superblock);
  }
}
