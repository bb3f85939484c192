/** Runs a devnet in its own JVM, and measures it while it is idle. */
package network.superblock.bench.network;
