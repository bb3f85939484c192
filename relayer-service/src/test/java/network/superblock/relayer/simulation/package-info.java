/** Runs the relayer's domain against models of a rollup, the queue and Postgres, from a seed. */
package network.superblock.relayer.simulation;
