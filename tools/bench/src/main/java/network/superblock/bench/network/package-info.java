/** Runs a devnet in its own JVM, submits xTs to it, and reads their decisions. */
package network.superblock.bench.network;
