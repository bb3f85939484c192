/** Measures package-private classes of the same package in {@code libp2p}. */
package network.superblock.libp2p.gossip;
