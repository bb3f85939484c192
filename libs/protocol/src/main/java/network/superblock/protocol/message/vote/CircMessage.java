package network.superblock.protocol.message.vote;

import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;

/** A mailbox message that an xT has written for another participant. */
public record CircMessage(XtId xt, MailboxMessage message, MessageVersion version) {

  /** Makes the first version of a message that follows no other. */
  public CircMessage(XtId xt, MailboxMessage message) {
    this(xt, message, MessageVersion.FIRST);
  }
}
