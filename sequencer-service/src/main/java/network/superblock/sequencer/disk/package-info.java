/** The few things that a sequencer keeps on its own disk. */
package network.superblock.sequencer.disk;
