package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;

/**
 * A rollup takes its votes back, mostly because its next block is due before the decision. The vote
 * still counts, and may commit the xT, until the publisher answers with {@link
 * SlotRecord.VoteReleased}.
 *
 * @param number every vote up to this one is withdrawn, also one that is read later
 */
public record VoteWithdrawn(InstanceId instance, ChainId from, VoteNumber number)
    implements ProtocolMessage {}
