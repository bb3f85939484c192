/** Checks a rollup's blocks against the log. See docs/protocol.md, "Verdicts". */
package network.superblock.protocol.block;
