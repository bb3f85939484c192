/** Computes Keccak-256 hashes. */
package network.superblock.protocol.hash;
