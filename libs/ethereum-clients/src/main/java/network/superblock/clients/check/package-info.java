/**
 * Tells a rollup's team whether its execution client can do all that we need.
 *
 * <p>{@code ClientCheck} tries each kind of call, for the command line and at a sequencer's start.
 */
package network.superblock.clients.check;
