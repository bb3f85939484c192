/** Computes a superblock's Merkle tree and hash. See docs/spec/settlement.md, "Superblocks". */
package network.superblock.protocol.superblock;
