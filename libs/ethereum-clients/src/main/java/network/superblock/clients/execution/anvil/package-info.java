/**
 * Drives anvil, the devnet's execution client.
 *
 * <p>Anvil has no Engine API and must mine a block to execute it, so a program that calls anvil
 * directly may see a candidate block as the head. This package also keeps the mempool, in memory:
 * send transactions through {@link network.superblock.clients.execution.ExecutionClient#submit}.
 */
package network.superblock.clients.execution.anvil;
