/** Re-verifies superblocks published to L1. See docs/spec/settlement.md, "Superblocks". */
package network.superblock.superblock.check;
