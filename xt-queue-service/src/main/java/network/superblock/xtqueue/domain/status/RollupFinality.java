package network.superblock.xtqueue.domain.status;

import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;

/**
 * The finality of an OP rollup's accepted blocks. Standalone rollups have no such entry.
 *
 * @param finalized the highest accepted block that the rollup has finalized
 * @param rewinds how many of its rewinds the queue has read
 */
public record RollupFinality(ChainId chain, BlockNumber finalized, long rewinds) {}
