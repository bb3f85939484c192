package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;

/**
 * A sequencer asks the block store for a block, or a candidate block, that its execution client
 * lacks. The answer is an {@link L2Block}.
 */
public record BlockRequest(ChainId chain, BlockRef block) implements ProtocolMessage {}
