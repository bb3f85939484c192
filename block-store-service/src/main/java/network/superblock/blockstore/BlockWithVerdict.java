package network.superblock.blockstore;

import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;

public record BlockWithVerdict(L2Block block, BlockVerdict verdict) {}
