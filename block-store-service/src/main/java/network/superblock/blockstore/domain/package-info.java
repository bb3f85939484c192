/**
 * Validates a rollup's blocks against the slot log. See docs/spec/block-store.md, "Verdicts".
 *
 * <p>{@code ChainValidator} decides whether to accept a block, and {@code BlockValidationLoop} runs
 * it. {@link LegResults} adds each leg's gas and logs to the verdicts. {@code L1Depth} computes the
 * age of an OP block's L1 origin for both the block store and the sequencer.
 *
 * <p>When an OP rollup rewinds, its sequencer sends a {@code RewindReport} in order with its
 * blocks. The store loads the undo data ({@link Placement}) of each block above the common
 * ancestor. {@link ChainRewinder} drops these blocks, so their xTs must be included again. {@link
 * Delivery} determines which of those xTs each later block includes or skips forever.
 */
package network.superblock.blockstore.domain;
