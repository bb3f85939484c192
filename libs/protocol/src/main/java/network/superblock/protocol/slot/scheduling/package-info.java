/** Holds the waiting offers and chooses those that start next. See docs/protocol.md, P2. */
package network.superblock.protocol.slot.scheduling;
