/** Plays op-node, and the sequencer's port for it. */
package network.superblock.simulator.opstack;
