package network.superblock.protocol.message;

import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;

/**
 * A block that a rollup has executed but not adopted, to back its vote on an instance. It holds the
 * xTs that the rollup's next block owes anyway, followed by those of the instance.
 *
 * @param vote the number of that vote
 */
public record CandidateBlock(InstanceId instance, VoteNumber vote, L2Block block)
    implements ProtocolMessage {}
