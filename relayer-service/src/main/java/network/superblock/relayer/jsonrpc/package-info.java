/** Forwards wallets' JSON-RPC calls to the rollups, and encodes transactions as JSON. */
package network.superblock.relayer.jsonrpc;
