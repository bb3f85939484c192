/** Computes Keccak-256 hashes. */
package network.superblock.ethereum.hash;
