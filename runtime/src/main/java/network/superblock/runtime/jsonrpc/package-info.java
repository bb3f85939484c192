/** Calls Ethereum nodes with time and size limits, and retries where that is safe. */
package network.superblock.runtime.jsonrpc;
