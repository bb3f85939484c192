/** Lists the benchmarks and runs them. */
package network.superblock.bench;
