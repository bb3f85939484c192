/** Prints benchmark results and their targets as a table and as JSON. */
package network.superblock.bench.report;
