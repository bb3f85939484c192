package network.superblock.protocol.message;

import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;

/**
 * A block that a rollup has executed, but not made its head, to back its vote on a bundle. It
 * contains the draft's committed xTs, followed by the bundle under vote.
 *
 * @param vote the number of the vote that the block backs
 */
public record CandidateBlock(InstanceId instance, VoteNumber vote, L2Block block)
    implements ProtocolMessage {}
