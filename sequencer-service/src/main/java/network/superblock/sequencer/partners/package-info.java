/** The calls between the sequencers of two rollups. See docs/spec/termination.md. */
package network.superblock.sequencer.partners;
