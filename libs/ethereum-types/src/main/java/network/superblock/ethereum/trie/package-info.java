/** Computes Merkle-Patricia roots and checks EIP-1186 proofs of accounts and storage. */
package network.superblock.ethereum.trie;
