/**
 * Keeps what every rollup's chain needs, whoever chooses its head: the next block, the sent blocks
 * with their verdicts, and the committed xTs that no accepted block holds yet.
 */
package network.superblock.sequencer.domain.chain;
