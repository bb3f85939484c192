package network.superblock.cli.audit.domain;

import java.time.Instant;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;

/**
 * A head as the settlement contract has logged it, after it has checked the signature.
 *
 * @param number the block's height
 * @param mailboxRoots the hash of all of the mailbox's roots after the block
 * @param rewinds how often the sequencer says that it had abandoned blocks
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
