/** Measures with JMH the operations that run for every message or frame. */
package network.superblock.bench.hotpath;
