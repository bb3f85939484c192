/** Defines the messages between the publisher, the sequencers and the users. */
package network.superblock.protocol.message;
