package network.superblock.protocol.message.block;

import network.superblock.protocol.XtId;

/**
 * A committed xT that a rollup will never include: it could not be restored after an OP rewind, or
 * the rollup has left the network.
 *
 * @param detail a human-readable account of how re-execution differed; at most 256 bytes are sent
 */
public record BrokenXt(XtId xt, String detail) {}
