/** Checks the invariants after every event. See docs/spec/invariants.md, "Invariants". */
package network.superblock.simulator.invariant;
