/**
 * Drives go-ethereum through the Engine API and {@code testing_buildBlockV1}. See
 * docs/rollups/sequencer.md for the options that geth needs.
 */
package network.superblock.clients.execution.geth;
