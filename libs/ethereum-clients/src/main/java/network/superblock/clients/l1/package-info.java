/** Connects to L1 and reads the registry at finalized blocks. */
package network.superblock.clients.l1;
