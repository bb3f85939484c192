/** Follows the rollup's settled heads on L1, for the tags {@code safe} and {@code finalized}. */
package network.superblock.sequencer.l1;
