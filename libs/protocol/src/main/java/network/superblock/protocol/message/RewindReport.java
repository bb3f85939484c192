package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;

/**
 * Reports that op-node has reorged blocks which the sequencer had already sent. Written to the
 * block topic before the replacement blocks.
 *
 * @param common the last sent block that is still canonical
 * @param dropped the last sent block that was abandoned. The block store ignores the report if it
 *     has already dropped this block, so a duplicate report drops no newer block
 */
public record RewindReport(ChainId chain, BlockRef common, Hash32 dropped)
    implements ProtocolMessage {}
