package network.superblock.api.order;

import network.superblock.protocol.XtId;

/** Names the xT that carries an order now. */
public record RelayedOrder(XtId xtId) {}
