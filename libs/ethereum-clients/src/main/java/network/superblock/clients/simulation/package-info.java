/**
 * Runs a leg of an xT on an execution client, and reads what it did to the mailbox.
 *
 * <p>{@code LegSimulator} simulates one leg, and {@code BundleSimulator} one rollup's legs of a
 * bundle. The queue runs them on the execution client that verifies the rollup's blocks. If there
 * is none, the rollup's sequencer runs them on its own client.
 */
package network.superblock.clients.simulation;
