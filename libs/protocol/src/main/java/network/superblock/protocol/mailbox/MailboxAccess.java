package network.superblock.protocol.mailbox;

import network.superblock.ethereum.ChainId;

/** A write or read of the mailbox by a call that was not reverted. */
public sealed interface MailboxAccess extends MailboxEvent {

  MailboxMessage message();

  /** Returns the chain at the other end of the message. */
  default ChainId peer() {
    var header = message().header();
    return this instanceof Written ? header.destination() : header.source();
  }

  /** A message was written to another chain, and hashed into the outbox root. */
  record Written(MailboxMessage message) implements MailboxAccess {}

  /** A message was first read, and hashed into the inbox root. Repeated reads do not count. */
  record Consumed(MailboxMessage message) implements MailboxAccess {}
}
