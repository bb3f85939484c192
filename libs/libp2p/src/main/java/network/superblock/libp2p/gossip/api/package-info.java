/** Defines the settings, callbacks and results through which an application uses gossipsub. */
package network.superblock.libp2p.gossip.api;
