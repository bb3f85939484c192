/** CLI commands that add a rollup to the network, remove it, or turn its xTs on and off. */
package network.superblock.cli.rollup;
