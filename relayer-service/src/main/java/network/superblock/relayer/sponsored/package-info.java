/** Serves wallets' JSON-RPC, and wraps the transactions that cross rollups in xTs. */
package network.superblock.relayer.sponsored;
