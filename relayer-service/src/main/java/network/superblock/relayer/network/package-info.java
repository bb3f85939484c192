/** Calls the network at its one address. */
package network.superblock.relayer.network;
