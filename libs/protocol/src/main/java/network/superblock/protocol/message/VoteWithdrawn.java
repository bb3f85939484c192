package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;

/**
 * A rollup withdraws its votes, usually because its next block is due before the decision. The vote
 * still counts, and may commit the xT, until the leader responds with {@link
 * SlotRecord.VoteReleased}.
 *
 * @param number all votes up to this number are withdrawn, even if they arrive later
 */
public record VoteWithdrawn(InstanceId instance, ChainId from, VoteNumber number)
    implements ProtocolMessage {}
