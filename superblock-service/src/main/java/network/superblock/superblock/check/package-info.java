/** Recomputes and checks the superblock of a closed slot. See docs/protocol.md, "Superblocks". */
package network.superblock.superblock.check;
