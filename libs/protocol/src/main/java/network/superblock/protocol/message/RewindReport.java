package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;

/**
 * An OP rollup's op-node has abandoned blocks that the sequencer had sent. The report travels in
 * the block topic, ahead of the blocks that replace them.
 *
 * @param common the last sent block that is still in the chain
 * @param dropped the last sent block that is not. The block store ignores the report if it has
 *     dropped that block already, so a repeated report costs no newer block
 */
public record RewindReport(ChainId chain, BlockRef common, Hash32 dropped)
    implements ProtocolMessage {}
