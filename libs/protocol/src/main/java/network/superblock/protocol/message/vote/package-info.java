/** Defines the values of a vote on a bundle: mailbox messages, ballots and the decision. */
package network.superblock.protocol.message.vote;
