package network.superblock.protocol.message;

import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;

/** A mailbox message that an xT has written for another participant. */
public record CircMessage(XtId xt, MailboxMessage message) {}
