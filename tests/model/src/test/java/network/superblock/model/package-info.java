/** Checks the TLA+ models with TLC, and checks that TLC finds deliberate bugs in them. */
package network.superblock.model;
