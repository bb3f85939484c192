/**
 * Signs a preconfirmation for each accepted block. It writes the transaction list (zlib of RLP) to
 * {@code preconf.txlist}, then the commitment to {@code preconf.commitment}. The slasher and the
 * signing domain must match the gateways' settings.
 *
 * <p>Number, timestamp, gas limit and coinbase come from the block. {@code proposalId} is the slot,
 * and {@code submissionWindowEnd} is the first end of a slot at or after the block's timestamp.
 * {@code eop}, {@code anchorBlockNumber} and {@code proverAuth} are zero. The parent is the
 * previous preconfirmation's hash, or the parent block's hash if there is none.
 */
package network.superblock.sequencer.preconfirmation;
