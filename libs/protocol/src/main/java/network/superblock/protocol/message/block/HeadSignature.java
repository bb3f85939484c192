package network.superblock.protocol.message.block;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/**
 * A sequencer signs each block's head. This record holds the signature and the two signed values
 * that the block itself lacks. See docs/spec/settlement.md, "Signed heads".
 *
 * @param rewinds how often the sequencer had abandoned blocks that it had sent, before this one
 * @param mailboxRoots the {@link network.superblock.protocol.mailbox.MailboxRoots#hash() hash} of
 *     all of the mailbox's roots after the block, or {@link #UNKNOWN_ROOTS}
 * @param signature 64 bytes as in EIP-2098; empty while the head is not signed
 */
public record HeadSignature(long rewinds, Hash32 mailboxRoots, Bytes signature) {

  /** A sequencer signs this if its client was away, or had forgotten the block's state. */
  public static final Hash32 UNKNOWN_ROOTS = Hash32.ZERO;

  /** Stands in an anchor, in a candidate block, and in a block that is not signed yet. */
  public static final HeadSignature NONE = new HeadSignature(0, UNKNOWN_ROOTS, Bytes.EMPTY);

  public HeadSignature {
    if (rewinds < 0) {
      throw new IllegalArgumentException("rewinds must not be negative");
    }
  }

  /** Says whether there is a signature, valid or not. */
  public boolean isSigned() {
    return !signature.isEmpty();
  }
}
