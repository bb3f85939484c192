/**
 * Runs a leg of an xT on an execution client, and reads what it did to the mailbox.
 *
 * <p>{@code LegSimulator} runs one round of one xT, and {@code BundleSimulator} a round of a
 * bundle. The queue runs them on the rollup's verifying client. Without one, the rollup's sequencer
 * runs them on its own client.
 */
package network.superblock.clients.simulation;
