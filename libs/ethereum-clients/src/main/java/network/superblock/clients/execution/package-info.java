/**
 * Defines the interface to an execution client. See docs/spec/execution-clients.md, "Execution
 * clients".
 *
 * <p>Sequencers and the block store use {@code ExecutionClient}. {@code GethClient} implements it
 * with the Engine API, and {@code AnvilClient} with anvil's own methods. The same tests run against
 * both. {@code OpClient} builds on op-reth or op-geth, beside op-node. {@code GethClient} and
 * {@code OpClient} both leave a block's mempool section to {@code PoolFiller}.
 */
package network.superblock.clients.execution;
