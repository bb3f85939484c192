/**
 * Drives the execution client of an OP Stack rollup, beside its op-node.
 *
 * <p>{@code OpClient} first times a block's mempool section with a {@code DryRun}, because op-node
 * would wait for a slow build. {@code KnownForks} lists what it can build.
 */
package network.superblock.clients.execution.opstack;
