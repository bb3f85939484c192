/** CLI commands that create a network's keys and contracts, and inspect and control it. */
package network.superblock.cli.network;
