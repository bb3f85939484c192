/**
 * Follows the chain that op-node chooses, and serves its getPayload. See docs/spec/op-stack.md, "OP
 * Stack rollups".
 *
 * <p>{@link OpBlocks} is the entry point, and delegates each concern:
 *
 * <ul>
 *   <li>{@link OpNodeChain} and {@link FollowedChain}: which blocks to send, and the common
 *       ancestor after a rewind.
 *   <li>{@link BlockFetcher} and {@link FinalityReporter}: when to request a block from the block
 *       store, and when to report finality.
 *   <li>{@link OwedXts}: which committed xTs the chain lacks, and in which order to restore them.
 *   <li>{@link OpRecoveryState}: whether the process knows its outstanding xTs, and whether another
 *       process may have voted on the head.
 *   <li>{@link PayloadHold}: how long a block waits for a decision, and how long voting pauses
 *       afterwards.
 *   <li>{@link OpPlanner} and {@link OpProduction}: the next block's content, and the fallback if
 *       the client fails or is slow.
 *   <li>{@link ExecutedTop}: whether a re-executed xT has its original result. {@code OpCommands}
 *       supplies the receipts.
 * </ul>
 */
package network.superblock.sequencer.domain.opstack;
