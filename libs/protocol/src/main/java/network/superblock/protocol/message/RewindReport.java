package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;

/**
 * A sequencer's report to the block store that op-node has reorged blocks which were already sent.
 * The sequencer sends it before the replacement blocks.
 *
 * @param common the last sent block that is still canonical
 * @param dropped the hash of the highest sent block that the reorg removed. If the block store has
 *     already dropped that block, it ignores the report as a duplicate
 */
public record RewindReport(ChainId chain, BlockRef common, Hash32 dropped)
    implements ProtocolMessage {}
