/**
 * Keeps users' calls and simulations apart from the calls that make blocks.
 *
 * <p>{@code PublicCalls} passes them to an execution client on the virtual threads of {@code
 * FairCalls}. Only a bounded number run at a time, and callers are served fairly.
 */
package network.superblock.sequencer.calls;
