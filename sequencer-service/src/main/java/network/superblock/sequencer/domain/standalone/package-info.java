/**
 * Produces and restores the blocks of a standalone rollup, and chooses its head. It reads no clock:
 * the time is passed as an argument.
 *
 * <p>{@link StandaloneBlocks} connects the parts. {@link BlockProduction} builds the next block,
 * and {@link WithdrawnVote} keeps it independent of an undecided bundle. After a late commit,
 * {@link CandidateAdoption} replaces the withheld blocks. {@link BlockJournal} and {@link
 * LostBlocks} bring back the blocks that a crash has lost. {@link OwnHeads} detects a second
 * process.
 *
 * <p>{@link SentChain} does not trust the head that the publisher reports. {@code CommitCheck}
 * verifies each commit's votes, {@code SentHeads} tracks the sent blocks, and {@link
 * ForeignHeadCheck} verifies any other block that a slot's opening record names.
 */
package network.superblock.sequencer.domain.standalone;
