package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;

/**
 * A rollup asks to withdraw its vote, usually because its next block is due and the bundle is still
 * undecided. The vote counts until the leader confirms with {@link SlotRecord.VoteReleased}, so the
 * bundle may still commit.
 *
 * @param number the rollup's votes up to this vote number are withdrawn, even those that reach the
 *     leader after this request
 */
public record VoteWithdrawn(InstanceId instance, ChainId from, VoteNumber number)
    implements ProtocolMessage {}
