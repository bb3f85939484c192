/**
 * Produces and restores the blocks of a standalone rollup, and chooses its head. It reads no clock:
 * the time is passed as an argument.
 *
 * <p>{@link StandaloneBlocks} does not trust the head that the publisher reports. {@code
 * CommitCheck} verifies each commit's votes, {@code SentHeads} tracks the sent blocks, and {@link
 * ForeignHeadCheck} verifies any other block that a slot's opening record names.
 */
package network.superblock.sequencer.domain.standalone;
