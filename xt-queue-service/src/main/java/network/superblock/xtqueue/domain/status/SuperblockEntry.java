package network.superblock.xtqueue.domain.status;

import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SuperblockStatus;

/**
 * A superblock as the queue knows it. Its status on L1 may be read before the slot topic lists its
 * xTs.
 *
 * @param built whether the slot topic has built it with xTs and has not rolled it back
 * @param onL1 its last status on L1; empty until one is read
 */
public record SuperblockEntry(
    Hash32 hash, SuperblockNumber number, boolean built, Optional<SuperblockStatus> onL1) {}
