/**
 * The sequencer's local persistent state.
 *
 * <p>The {@code data-dir} holds the hashes of the most recently sent blocks. A standalone sequencer
 * locks it, and keeps its journal there. On an OP rollup it also holds the operating mode, whether
 * a vote may be pending, the fork schedule and the last payloads.
 */
package network.superblock.sequencer.disk;
