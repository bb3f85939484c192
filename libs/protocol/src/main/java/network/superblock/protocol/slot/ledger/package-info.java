/** Tracks which xTs are committed and which blocks are accepted, and chooses what settles. */
package network.superblock.protocol.slot.ledger;
