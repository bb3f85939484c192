/** Serves the sequencer's JSON-RPC and REST API. */
package network.superblock.sequencer.http;
