/** Holds what all ways of sending need to price an xT and to follow it in the queue. */
package network.superblock.relayer.xts;
