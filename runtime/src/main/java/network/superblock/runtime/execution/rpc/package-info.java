/** Calls the JSON-RPC methods that all execution clients share. */
package network.superblock.runtime.execution.rpc;
