/** Defines the settlement ledger in messages: what is committed, accepted and settled. */
package network.superblock.protocol.message.settlement;
