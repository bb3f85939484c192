package network.superblock.api.order;

import network.superblock.protocol.XtId;

/**
 * The relayer's response to an accepted order.
 *
 * @param xtId the xT that carries the order now; if it ends without a commit, post the order again
 */
public record RelayedOrder(XtId xtId) {}
