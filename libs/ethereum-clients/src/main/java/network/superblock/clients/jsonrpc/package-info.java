/** Adds retries, a circuit breaker, metrics and threads to a service's JSON-RPC calls. */
package network.superblock.clients.jsonrpc;
