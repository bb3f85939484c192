package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;

/**
 * A sequencer's request to the block store for a block or candidate block that its execution client
 * lacks. The response is an {@link L2Block}.
 */
public record BlockRequest(ChainId chain, BlockRef block) implements ProtocolMessage {}
