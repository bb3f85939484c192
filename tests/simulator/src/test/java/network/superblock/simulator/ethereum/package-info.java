/** Simulates rollups without an EVM. Their blocks have real headers, receipts and proofs. */
package network.superblock.simulator.ethereum;
