/** Calls the JSON-RPC methods that all execution clients share. */
package network.superblock.clients.execution.rpc;
