/**
 * Makes and restores the blocks of a rollup on our own clock, and chooses its head. The time comes
 * in as an argument here too.
 *
 * <p>{@link ClockBlocks} does not take the publisher's word for the head. {@code CommitCheck}
 * verifies each commit's votes, {@code SentHeads} remembers what was sent, and {@link HeadInquiry}
 * examines any other block that an opening names.
 */
package network.superblock.sequencer.domain.standalone;
