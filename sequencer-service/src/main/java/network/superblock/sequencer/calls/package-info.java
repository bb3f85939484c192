/** Keeps users' calls and simulations apart from the calls that make blocks. */
package network.superblock.sequencer.calls;
