/** Parses op-node's Engine API requests and forwards them to the execution client. */
package network.superblock.sequencer.proxy.engine;
