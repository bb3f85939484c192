package network.superblock.protocol.message.vote;

import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;

/**
 * Identifies the candidate block that backs a vote. If the bundle commits, the rollup must include
 * it in a block with the same number and parent.
 */
public record CandidateRef(BlockNumber number, Hash32 hash, Hash32 parentHash) {}
