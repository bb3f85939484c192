/** Serves superblocks, proofs and events over REST and server-sent events. */
package network.superblock.superblock.http;
