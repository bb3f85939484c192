/** Judges the heads on L1 and the rollups' mailboxes, as a stranger can read them. */
package network.superblock.protocol.audit;
