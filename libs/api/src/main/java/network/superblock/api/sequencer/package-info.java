/** A sequencer's REST API records: its status, and its operating mode on an OP Stack rollup. */
package network.superblock.api.sequencer;
