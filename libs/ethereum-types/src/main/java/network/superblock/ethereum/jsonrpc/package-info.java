/** The ways in which a JSON-RPC call fails. Our client and our servers share them. */
package network.superblock.ethereum.jsonrpc;
