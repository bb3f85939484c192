/** Defines the sequencer's commands to its execution client, and the client's responses. */
package network.superblock.sequencer.domain.client;
