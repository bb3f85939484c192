/** Measures the preconfirmation network and its baselines in one run. */
package network.superblock.bench.preconfirmation;
