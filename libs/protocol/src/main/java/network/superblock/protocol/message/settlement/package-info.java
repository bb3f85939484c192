/** Defines the settlement state: committed xTs, accepted blocks and what has settled. */
package network.superblock.protocol.message.settlement;
