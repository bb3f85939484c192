/** What a service adds to its JSON-RPC calls: retries, a circuit breaker, metrics and threads. */
package network.superblock.clients.jsonrpc;
