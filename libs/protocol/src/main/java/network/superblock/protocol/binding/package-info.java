/** Ties the transactions of an xT together, so that nobody can run a part of it as an xT. */
package network.superblock.protocol.binding;
