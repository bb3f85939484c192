package network.superblock.superblock;

import network.superblock.protocol.SuperblockNumber;

/** A published superblock failed a check. */
public record SuperblockFault(SuperblockNumber number, String reason) {}
