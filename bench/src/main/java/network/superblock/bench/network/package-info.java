/** Measures the memory use and the xTs of a whole network in its own JVM. */
package network.superblock.bench.network;
