/**
 * The console is the HTTP entrance of a network. It serves the web page, forwards API and JSON-RPC
 * calls to the services, and merges their event streams and OpenAPI documents. It stores nothing.
 */
package network.superblock.console;
