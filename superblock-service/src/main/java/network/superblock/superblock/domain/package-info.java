/**
 * Checks superblocks, and decides what to send to L1. See docs/spec/settlement.md, "On L1".
 *
 * <p>{@link SettlementReview} compares the stored superblocks with L1, and {@link
 * PublishingPlanner} chooses the next transaction. The service's {@code SettlementDriver} runs
 * both.
 *
 * <p>{@code PrePublishCheck} recomputes each superblock and compares the rollups' mailbox roots,
 * except those of the pairs that the superblock names as suspended.
 */
package network.superblock.superblock.domain;
