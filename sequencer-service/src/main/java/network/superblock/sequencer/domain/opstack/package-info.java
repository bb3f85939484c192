/**
 * Follows the chain that op-node chooses, and answers its getPayload. See docs/spec/op-stack.md,
 * "OP Stack rollups".
 *
 * <p>{@link OpBlocks} is the entry, and leaves each question to one or two classes:
 *
 * <ul>
 *   <li>{@link OpNodeChain} and {@link FollowedChain}: which blocks to send, and which is the last
 *       common block after a rewind.
 *   <li>{@link BlockFetcher} and {@link FinalityReporter}: when to ask the block store for a block,
 *       and when to tell it of finality.
 *   <li>{@link OwedXts}: which committed xTs the chain lacks, and in which order to put them back.
 *   <li>{@link Knowledge}: whether the process knows what it owes, and whether another one may have
 *       voted on the head.
 *   <li>{@link PayloadHold}: how long a block waits for the log, and how long votes pause
 *       afterwards.
 *   <li>{@link OpPlanner} and {@link OpProduction}: what the next block holds, and what op-node
 *       gets if the client fails or is slow.
 *   <li>{@link Doubt} and {@link DependencyGraph}: which local transactions wait while a vote has
 *       no answer.
 *   <li>{@link ExecutedTop}: whether an xT has run as it did at first. The service's {@code
 *       OpCommands} gives it the receipts.
 * </ul>
 */
package network.superblock.sequencer.domain.opstack;
