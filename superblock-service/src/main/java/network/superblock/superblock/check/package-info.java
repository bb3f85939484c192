/** Checks a published superblock again. See docs/protocol.md, "Superblocks". */
package network.superblock.superblock.check;
