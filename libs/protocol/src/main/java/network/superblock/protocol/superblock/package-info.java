/**
 * Defines a superblock's hash and Merkle tree, and when it is valid. See docs/spec/settlement.md,
 * "Superblocks".
 */
package network.superblock.protocol.superblock;
