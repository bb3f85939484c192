package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.SignedVote;

/**
 * A participant's vote on an instance. The last one that was not withdrawn counts.
 *
 * @param xt the first xT of the bundle
 */
public record Vote(InstanceId instance, XtId xt, ChainId from, VoteNumber number, Ballot ballot)
    implements ProtocolMessage {

  /** Returns the {@link SignedVote#statement statement} of this vote with the given ballot. */
  public Hash32 statementWith(Ballot.Commit commit) {
    return SignedVote.of(from, number, commit).statement(instance, from, commit.bundle());
  }

  /** Returns this vote with another ballot. */
  public Vote with(Ballot other) {
    return new Vote(instance, xt, from, number, other);
  }
}
