package network.superblock.protocol.message.block;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/**
 * A sequencer's signature on a block. Besides the block, it covers the rollup's rewind count and
 * its mailbox roots. See docs/spec/settlement.md, "Signed heads".
 *
 * @param rewinds how often the rollup has reorged blocks that were already sent to the block store
 * @param mailboxRoots the {@link network.superblock.protocol.mailbox.MailboxRoots#hash() hash} of
 *     all of the mailbox's roots after the block, or {@link #UNKNOWN_ROOTS}
 * @param signature 64 bytes as in EIP-2098; empty while the head is not signed
 */
public record HeadSignature(long rewinds, Hash32 mailboxRoots, Bytes signature) {

  /**
   * The placeholder that a sequencer signs if it could not read a block's mailbox roots, because
   * its execution client was down or lacked the state.
   */
  public static final Hash32 UNKNOWN_ROOTS = Hash32.ZERO;

  /** The empty signature of an unsigned block, such as a candidate block. */
  public static final HeadSignature NONE = new HeadSignature(0, UNKNOWN_ROOTS, Bytes.EMPTY);

  public HeadSignature {
    if (rewinds < 0) {
      throw new IllegalArgumentException("rewinds must not be negative");
    }
  }

  /** Returns true if a signature is present, without verifying it. */
  public boolean isSigned() {
    return !signature.isEmpty();
  }
}
