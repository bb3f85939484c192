package network.superblock.protocol.mailbox;

import network.superblock.ethereum.ChainId;

/** A mailbox event that records a contract writing or reading a message. */
public sealed interface MailboxAccess extends MailboxEvent {

  MailboxMessage message();

  /** Returns a written mailbox message's destination chain, or a read one's source chain. */
  default ChainId peer() {
    var header = message().header();
    return this instanceof Written ? header.destination() : header.source();
  }

  /** A message was written to another chain, and hashed into the outbox root. */
  record Written(MailboxMessage message) implements MailboxAccess {}

  /** A mailbox message was read for the first time, which hashes it into the inbox root. */
  record Consumed(MailboxMessage message) implements MailboxAccess {}
}
