/** Measures how fast the queue admits xTs over HTTP and stores them in Postgres. */
package network.superblock.bench.admission;
