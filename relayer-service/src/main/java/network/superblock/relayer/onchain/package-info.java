/** Finds on-chain orders in the rollups' logs, and sends their refunds. */
package network.superblock.relayer.onchain;
