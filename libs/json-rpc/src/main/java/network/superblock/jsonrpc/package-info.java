/** The JSON-RPC client of all services, tools and tests. */
package network.superblock.jsonrpc;
