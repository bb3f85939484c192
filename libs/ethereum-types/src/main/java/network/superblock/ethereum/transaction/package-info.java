/** Encodes and decodes signed Ethereum transactions. */
package network.superblock.ethereum.transaction;
