package network.superblock.xtqueue.domain.status;

import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SuperblockStatus;

/**
 * The queue's record of a superblock. Its L1 status and its list of xTs come from different Kafka
 * topics, in either order.
 *
 * @param built whether the publisher has announced it with xTs and has not rolled it back
 * @param onL1 its last status on L1; empty until one is read
 */
public record SuperblockEntry(
    Hash32 hash, SuperblockNumber number, boolean built, Optional<SuperblockStatus> onL1) {}
