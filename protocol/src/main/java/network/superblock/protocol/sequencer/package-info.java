/**
 * A rollup's sequencer: it makes a block whenever one is due, whatever happens outside the rollup,
 * and takes part in cross-chain transactions in between. See docs/protocol.md, Q1 to Q10.
 */
package network.superblock.protocol.sequencer;
