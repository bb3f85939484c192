/**
 * Finds an xT's messages before any rollup votes on it. See docs/spec/queue.md, "Plans".
 *
 * <p>{@link Planner} finds the messages of one xT, or why it would not commit. It says which leg to
 * run next and with which messages, and the service runs that round on an execution client. {@link
 * BundlePlanner} does the same for a bundle, and decides which xTs must leave it. The queue uses
 * both for its offers, and {@link Planner} also to simulate and prepare users' xTs.
 */
package network.superblock.xtqueue.domain.scheduler.planning;
