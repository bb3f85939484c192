/** Simulates L1, its reorgs and the publishing of superblocks. */
package network.superblock.simulator.settlement;
