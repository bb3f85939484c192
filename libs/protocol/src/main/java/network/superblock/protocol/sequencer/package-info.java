/** Decides a rollup's blocks and its votes on xTs. See docs/protocol.md, "The sequencer". */
package network.superblock.protocol.sequencer;
