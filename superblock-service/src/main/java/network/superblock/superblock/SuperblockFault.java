package network.superblock.superblock;

import network.superblock.protocol.SuperblockNumber;

/** A superblock failed a check, before or after it was published. */
public record SuperblockFault(SuperblockNumber number, String reason) {}
