/**
 * Decides a rollup's blocks and its votes on xTs. See docs/protocol.md, "The sequencer".
 *
 * <p>This package holds {@link Sequencer}, its table, its recovery and the scheduler of its client.
 * No subpackage depends on it.
 */
package network.superblock.protocol.sequencer;
