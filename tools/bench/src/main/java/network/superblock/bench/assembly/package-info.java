/** Measures how fast a slot of many rollups becomes a superblock. */
package network.superblock.bench.assembly;
