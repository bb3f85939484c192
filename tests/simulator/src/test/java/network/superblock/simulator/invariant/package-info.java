/** Checks the invariants after every event. See docs/protocol.md, "Invariants". */
package network.superblock.simulator.invariant;
