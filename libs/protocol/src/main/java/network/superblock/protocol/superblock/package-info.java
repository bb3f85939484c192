/** Computes a superblock's Merkle tree and hash. See docs/protocol.md, "Superblocks". */
package network.superblock.protocol.superblock;
