package network.superblock.protocol.mailbox;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;

/** Locates the mailbox's roots in its storage. The contract's source fixes this layout. */
public final class MailboxLayout {

  /** The mailbox's storage slot that records the last block with xTs, and how many it had. */
  public static final Hash32 BEGINS = AbiWord.of(0);

  /** The event signature hash of the mailbox's {@code RootsReset} log. */
  public static final Hash32 ROOTS_RESET =
      Keccak256.hash(Bytes.of("RootsReset(uint256,uint256)".getBytes(StandardCharsets.US_ASCII)));

  private static final Hash32 INBOX_ROOTS = AbiWord.of(1);
  private static final Hash32 OUTBOX_ROOTS = AbiWord.of(2);

  private MailboxLayout() {}

  /** Returns the storage slot of {@code inboxRoot[peer]}. */
  public static Hash32 inboxRoot(ChainId peer) {
    return entry(INBOX_ROOTS, peer);
  }

  /** Returns the storage slot of {@code outboxRoot[peer]}. */
  public static Hash32 outboxRoot(ChainId peer) {
    return entry(OUTBOX_ROOTS, peer);
  }

  /**
   * Returns the mailbox storage slots that need a proof in a block that shares xTs with these
   * rollups: the inbox and outbox root for each.
   */
  public static SortedSet<Hash32> provenSlots(Collection<ChainId> peers) {
    var slots = new TreeSet<Hash32>();
    for (var peer : peers) {
      slots.add(inboxRoot(peer));
      slots.add(outboxRoot(peer));
    }
    return slots;
  }

  /**
   * Decodes how many times the mailbox's {@code begin} was called in a block, from the value of the
   * {@link #BEGINS} storage slot after that block.
   */
  public static int beginsIn(BlockNumber block, Hash32 word) {
    var count = new BigInteger(1, word.bytes().slice(5, 7).toArray()).intValue();
    return lastBegin(word).equals(block) ? count : 0;
  }

  /**
   * Decodes the number of the last block with a call to the mailbox's {@code begin}, from the value
   * of the {@link #BEGINS} storage slot. Returns 0 if there was no call.
   */
  public static BlockNumber lastBegin(Hash32 word) {
    // This mailbox storage slot packs three values. From the lowest byte, they are the
    // coordinator's address (20 bytes), the block number (5) and the count of begin() calls (2).
    return new BlockNumber(new BigInteger(1, word.bytes().slice(7, 12).toArray()).longValue());
  }

  private static Hash32 entry(Hash32 mapping, ChainId key) {
    return Keccak256.hash(AbiWord.of(key).bytes().concat(mapping.bytes()));
  }
}
