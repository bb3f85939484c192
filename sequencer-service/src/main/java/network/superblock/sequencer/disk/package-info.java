/**
 * The sequencer's local persistent state.
 *
 * <p>The {@code data-dir} holds the most recently sent heads. On an OP rollup it also holds the
 * mode, the restart note, the fork schedule and the last payloads.
 */
package network.superblock.sequencer.disk;
