package network.superblock.protocol.message;

import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;

/**
 * A trial block that a sequencer executes in order to vote on a bundle, without making it the head.
 * It contains the committed xTs that await the next block, followed by the bundle.
 *
 * @param vote the number of the vote for which the block was built
 */
public record CandidateBlock(InstanceId instance, VoteNumber vote, L2Block block)
    implements ProtocolMessage {}
