package network.superblock.blockstore;

import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;

/** A block and the verdict on it. */
public record BlockWithVerdict(L2Block block, BlockVerdict verdict) {}
