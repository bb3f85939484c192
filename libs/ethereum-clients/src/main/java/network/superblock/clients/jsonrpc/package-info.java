/** Calls Ethereum nodes over JSON-RPC. */
package network.superblock.clients.jsonrpc;
