/** Records which rows of the protocol's tables a simulation used. */
package network.superblock.simulator.coverage;
