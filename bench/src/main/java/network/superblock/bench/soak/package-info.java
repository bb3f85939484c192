/** Runs the devnet under load for a long time and looks for leaks. */
package network.superblock.bench.soak;
