/** Sets up a network's folder, keys and contracts, and shows and controls a running network. */
package network.superblock.cli.network;
