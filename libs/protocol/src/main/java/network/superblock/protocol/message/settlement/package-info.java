/** Defines the ledger as it travels: what is committed, accepted and settled. */
package network.superblock.protocol.message.settlement;
