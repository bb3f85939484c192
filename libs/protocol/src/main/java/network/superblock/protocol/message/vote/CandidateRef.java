package network.superblock.protocol.message.vote;

import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;

/**
 * The block that a vote stands for. Once its xT is decided 1, the rollup's block of this number
 * holds the xT, and has this parent.
 */
public record CandidateRef(BlockNumber number, Hash32 hash, Hash32 parentHash) {}
