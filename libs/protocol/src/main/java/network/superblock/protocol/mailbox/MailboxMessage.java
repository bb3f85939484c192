package network.superblock.protocol.mailbox;

import network.superblock.ethereum.Bytes;

/** A mailbox message from a contract on one rollup to a contract on another. */
public record MailboxMessage(MailboxHeader header, Bytes data) {

  /** Returns the size in bytes of the mailbox message's label and data. */
  public int size() {
    return header.label().size() + data.size();
  }
}
