package network.superblock.protocol.message;

import java.time.Duration;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.termination.TerminationRole;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.SignedVote;

/**
 * A rollup's vote on a bundle. Its latest vote counts, unless it was withdrawn.
 *
 * @param xt the first xT of the bundle
 * @param lifetime how long after the instance's start the vote counts, in whole milliseconds; empty
 *     if it counts until it is withdrawn. See docs/spec/publisher.md, "Overdue votes"
 * @param termination what the sequencer does if the leader does not respond to a commit vote
 */
public record Vote(
    InstanceId instance,
    XtId xt,
    ChainId from,
    VoteNumber number,
    Ballot ballot,
    Optional<Duration> lifetime,
    TerminationRole termination)
    implements ProtocolMessage {

  /** Creates a vote that does not expire, such as an abort vote. */
  public Vote(InstanceId instance, XtId xt, ChainId from, VoteNumber number, Ballot ballot) {
    this(instance, xt, from, number, ballot, Optional.empty(), TerminationRole.NONE);
  }

  /** Returns whether the vote has expired once its two-phase commit has run for {@code age}. */
  public boolean isOverdueAt(Duration age) {
    return lifetime.filter(limit -> age.compareTo(limit) >= 0).isPresent();
  }

  /** Returns a copy of the vote that expires after the given time, clamped to 1 ms to 24 days. */
  public Vote withLifetime(Duration time) {
    var limit = Duration.ofMillis(Math.clamp(time.toMillis(), 1, Integer.MAX_VALUE));
    return new Vote(instance, xt, from, number, ballot, Optional.of(limit), termination);
  }

  public Vote with(TerminationRole role) {
    return new Vote(instance, xt, from, number, ballot, lifetime, role);
  }

  /** Returns the hash that a sequencer signs when it votes to commit. */
  public Hash32 statementWith(Ballot.Commit commit) {
    return SignedVote.of(from, number, commit).statement(instance, from, commit.bundle());
  }

  /** Returns a copy of this vote with a different commit-or-abort choice. */
  public Vote with(Ballot other) {
    return new Vote(instance, xt, from, number, other, lifetime, termination);
  }
}
