/**
 * Turns users' signed orders into xTs, and pays for their gas. It uses only the network's public
 * API. See docs/operators/relayer.md.
 *
 * <p>The service stores each signed xT, with its order and its key, before it submits it.
 */
package network.superblock.relayer;
