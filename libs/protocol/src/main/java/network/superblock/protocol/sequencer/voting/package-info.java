/** Runs a rollup's legs of one bundle, and casts and withdraws its votes on that bundle. */
package network.superblock.protocol.sequencer.voting;
