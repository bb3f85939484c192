/** Calls the rollups' own JSON-RPC for wallets, and writes transactions in its forms. */
package network.superblock.relayer.jsonrpc;
