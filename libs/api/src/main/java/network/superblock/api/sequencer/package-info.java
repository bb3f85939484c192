/** A sequencer's records: its status, and its mode behind op-node. */
package network.superblock.api.sequencer;
