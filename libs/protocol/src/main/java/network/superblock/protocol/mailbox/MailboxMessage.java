package network.superblock.protocol.mailbox;

import network.superblock.ethereum.Bytes;

/** A message from one contract to another. */
public record MailboxMessage(MailboxHeader header, Bytes data) {}
