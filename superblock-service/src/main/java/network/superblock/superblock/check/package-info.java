/** Checks a published superblock again. See docs/spec/settlement.md, "Superblocks". */
package network.superblock.superblock.check;
