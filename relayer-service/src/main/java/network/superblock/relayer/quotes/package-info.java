/** Simulates orders that are not authorized yet, and states their fees. */
package network.superblock.relayer.quotes;
