package network.superblock.protocol.mailbox;

import network.superblock.ethereum.Bytes;

/** A message from one contract to another. */
public record MailboxMessage(MailboxHeader header, Bytes data) {

  /** Counts the bytes of the label and the data, which are the parts that vary in length. */
  public int size() {
    return header.label().size() + data.size();
  }
}
