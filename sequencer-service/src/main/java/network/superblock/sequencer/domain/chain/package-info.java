/**
 * Chain state shared by standalone and OP rollups: the next block, the sent blocks with their
 * verdicts, and the committed xTs that are in no accepted block yet.
 */
package network.superblock.sequencer.domain.chain;
