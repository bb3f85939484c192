/**
 * Implements the synchronous composability protocol (SCP), the two-phase commit of one xT.
 *
 * <p>{@link ScpLeader} decides from the votes. Before a sequencer votes, {@link PlanChecks}
 * compares its receipts with the plan.
 */
package network.superblock.protocol.scp;
