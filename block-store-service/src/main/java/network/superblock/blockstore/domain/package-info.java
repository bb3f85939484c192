/**
 * Checks a rollup's blocks against the log. See docs/spec/block-store.md, "Verdicts".
 *
 * <p>{@link BlockJudge} decides whether to accept a block, and the block store's {@code
 * BlockJudgingLoop} runs it. {@link LegResults} puts each leg's gas and logs into the verdicts.
 * {@link L1Depth} tells both the store and the sequencer how deep an OP rollup's L1 origin lies.
 *
 * <p>When an OP rollup rewinds, its sequencer sends a {@code RewindReport} in order with its
 * blocks. The store looks up the {@link Placement} of each block above the last common one. {@link
 * ChainRewinder} drops these blocks and makes their xTs owed again. {@link Delivery} then says
 * which owed xTs each later block holds, and which it breaks.
 */
package network.superblock.blockstore.domain;
