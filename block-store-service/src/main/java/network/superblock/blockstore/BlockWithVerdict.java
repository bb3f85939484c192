package network.superblock.blockstore;

import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;

/** A block and its verdict. */
public record BlockWithVerdict(L2Block block, BlockVerdict verdict) {}
