/**
 * Checks and stores superblocks, publishes them on L1 and tracks their status there.
 *
 * <p>The service stores a superblock, with its offset in the slot topic, before it publishes it. It
 * stores each signed transaction before sending it, each L1 event before announcing it, and each
 * mismatch before publishing anything else. Only the leading replica may write.
 *
 * <p>{@code SuperblockLeader} is the main loop. L1 and the writes to Kafka each have an inbox of
 * their own, so that an outage of one does not stop the other. {@code SettlementDriver} asks the
 * classes {@code SettlementReview} and {@code PublishingPlanner} what to send to L1.
 *
 * <p>The service recomputes each superblock before and after publishing, and checks that the
 * rollups' mailbox roots match. After a mismatch it stops publishing until the superblock passes
 * the check or the authority rolls it back. One superblock a day that is refused only for its
 * number, parent or hash is rebuilt instead, by the steps below but without L1.
 *
 * <h2>A settlement rollback</h2>
 *
 * <p>The settlement authority can roll back a superblock for three days, even a final one. Rollups
 * keep their blocks, and xTs continue. Once the rollback is final on L1:
 *
 * <ol>
 *   <li>This service marks the superblocks {@code ROLLED_BACK} and sends {@code RollBackFinalized}.
 *   <li>slot-service sends {@code RollBackAndStartSlot} with the heads of the last valid
 *       superblock.
 *   <li>This service returns the void xTs to slot-service, one {@code VoidXts} batch in each slot.
 *   <li>xt-queue-service shows the affected xTs as {@code INCLUDED} again, until a later superblock
 *       settles them.
 * </ol>
 *
 * <p>{@code superblock.publishing.retention} sets how long the service keeps the data that a
 * rollback needs.
 */
package network.superblock.superblock;
