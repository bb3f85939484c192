/** Takes a rollup into the network and out again, and switches its sequencer's mode. */
package network.superblock.cli.rollup;
