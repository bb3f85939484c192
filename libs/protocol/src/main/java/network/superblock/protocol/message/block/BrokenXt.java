package network.superblock.protocol.message.block;

import network.superblock.protocol.XtId;

/**
 * A committed xT that an OP rollup cannot put back, or that a rollup has left the network without.
 *
 * @param detail says for people how the new run differed; at most 256 bytes are sent
 */
public record BrokenXt(XtId xt, String detail) {}
