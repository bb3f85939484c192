/**
 * Makes and restores the blocks of a rollup on our own clock, and chooses its head. The time comes
 * in as an argument here too.
 */
package network.superblock.protocol.sequencer.clock;
