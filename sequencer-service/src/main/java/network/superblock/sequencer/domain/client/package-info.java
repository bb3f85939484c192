/** Defines the sequencer's commands to its execution client, and the client's answers. */
package network.superblock.sequencer.domain.client;
