package network.superblock.protocol.message;

import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;

/** Cancels the pending offer that contains the xT. A bundle that has started is unaffected. */
public record XtCancellation(Slot slot, XtId xt) implements ProtocolMessage {}
