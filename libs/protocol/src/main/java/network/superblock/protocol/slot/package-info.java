/** Runs slots, decides xTs and chooses what settles. See docs/protocol.md, "The publisher". */
package network.superblock.protocol.slot;
