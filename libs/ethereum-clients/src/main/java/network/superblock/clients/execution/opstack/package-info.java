/**
 * Drives the execution client of an OP Stack rollup, beside its op-node.
 *
 * <p>Before {@code OpClient} builds a block, it measures how long the mempool transactions take
 * ({@code DryRun}), because a slow build would stall op-node. {@code KnownForks} lists the
 * supported hard forks' features.
 */
package network.superblock.clients.execution.opstack;
