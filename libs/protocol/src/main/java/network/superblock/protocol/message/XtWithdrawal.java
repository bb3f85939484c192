package network.superblock.protocol.message;

import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;

/** The queue takes back the waiting offer that holds the xT. One that has started runs on. */
public record XtWithdrawal(Slot slot, XtId xt) implements ProtocolMessage {}
