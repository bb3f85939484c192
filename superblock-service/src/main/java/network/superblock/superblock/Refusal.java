package network.superblock.superblock;

import network.superblock.protocol.SuperblockNumber;

/**
 * A superblock that failed its check before publication, and that no rollback has voided yet.
 *
 * @param lastValid the highest valid superblock
 * @param isRebuilding whether the leader was asked to rebuild it; otherwise an operator must act
 */
public record Refusal(
    SuperblockNumber number, String reason, SuperblockNumber lastValid, boolean isRebuilding) {}
