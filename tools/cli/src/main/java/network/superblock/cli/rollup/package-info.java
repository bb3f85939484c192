/** Adds rollups to the network, removes them, and switches their sequencer's mode. */
package network.superblock.cli.rollup;
