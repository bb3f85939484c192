/** Chooses the offers that start next, and bundles them. See docs/protocol.md, "Bundles". */
package network.superblock.protocol.slot.scheduling;
