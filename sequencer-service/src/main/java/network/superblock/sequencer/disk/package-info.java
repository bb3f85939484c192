/**
 * The few things that a sequencer keeps on its own disk.
 *
 * <p>The {@code data-dir} holds the heads that were sent last. Behind op-node it also holds the
 * mode, the restart note and the last payloads.
 */
package network.superblock.sequencer.disk;
