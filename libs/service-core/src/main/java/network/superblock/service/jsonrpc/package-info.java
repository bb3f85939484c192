/** Serves JSON-RPC over HTTP and WebSocket. */
package network.superblock.service.jsonrpc;
