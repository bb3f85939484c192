/** Defines a stored xT and its events. */
package network.superblock.xtqueue.xt;
