package network.superblock.xtqueue.fold;

import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SuperblockStatus;
import org.jspecify.annotations.Nullable;

/**
 * A superblock as the queue knows it. Its status on L1 may be read before the slot topic lists its
 * xTs.
 *
 * @param built whether the slot topic has built it with xTs and has not rolled it back
 */
public record SuperblockEntry(
    Hash32 hash, SuperblockNumber number, boolean built, @Nullable SuperblockStatus onL1) {}
