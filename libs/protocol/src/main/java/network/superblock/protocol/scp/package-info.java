/**
 * Defines the limits and message checks for a leg in the synchronous composability protocol (SCP).
 * The queue's planner and the sequencers apply the same ones.
 */
package network.superblock.protocol.scp;
