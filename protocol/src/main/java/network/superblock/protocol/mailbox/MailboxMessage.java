package network.superblock.protocol.mailbox;

import network.superblock.protocol.Bytes;

/** A message from one contract to another. */
public record MailboxMessage(MailboxHeader header, Bytes data) {}
