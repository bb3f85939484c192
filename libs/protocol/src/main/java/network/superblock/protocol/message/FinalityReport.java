package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;

/**
 * A sequencer's report that op-node has finalized a block. The block store relies on it only if it
 * has no trusted node to ask about that rollup's finality.
 */
public record FinalityReport(ChainId chain, BlockRef block) implements ProtocolMessage {}
