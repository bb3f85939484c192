package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;

/**
 * An OP rollup's op-node has finalized this block. The block store believes the report only if it
 * has no trusted node of the rollup.
 */
public record FinalityReport(ChainId chain, BlockRef block) implements ProtocolMessage {}
