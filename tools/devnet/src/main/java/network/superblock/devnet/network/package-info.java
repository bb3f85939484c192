/** Stores a devnet's parameters and assigns its ports. */
package network.superblock.devnet.network;
