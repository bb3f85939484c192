package network.superblock.protocol.mailbox;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.XtId;

/** Hashes a message or an xT into a mailbox root. See docs/spec/mailbox.md, "The mailbox". */
public final class MailboxHashChain {

  /** The ABI offset of the dynamic {@code data} argument in {@code abi.encode(root, key, data)}. */
  private static final Hash32 DATA_OFFSET = AbiWord.of(3 * AbiWord.SIZE);

  private MailboxHashChain() {}

  /** Returns the mailbox root after hashing in the id of an xT that begins. */
  public static Hash32 append(Hash32 root, XtId xt) {
    return Keccak256.hash(root.bytes().concat(xt.hash().bytes()));
  }

  /** Returns the mailbox root after hashing in {@code message}. */
  public static Hash32 append(Hash32 root, MailboxMessage message) {
    return append(root, MailboxKey.of(message.header()), message.data());
  }

  /** Returns the mailbox root after hashing in the message with this key and data. */
  public static Hash32 append(Hash32 root, MailboxKey key, Bytes data) {
    var padding = Math.floorMod(-data.size(), AbiWord.SIZE);
    return Hash32.of(
        new Keccak256()
            .update(root.bytes())
            .update(key.hash().bytes())
            .update(DATA_OFFSET.bytes())
            .update(AbiWord.of(data.size()).bytes())
            .update(data)
            .update(new byte[padding])
            .digest());
  }
}
