package network.superblock.slot.domain.leadership;

import java.time.Instant;
import network.superblock.protocol.Term;

/** A replica's role in the leader election. */
public sealed interface LeadershipState {

  /** Returns the latest elected leader's term; 0 before the first election. */
  Term term();

  /** This replica is a follower: another replica is the leader, or there is none. */
  record FollowerState(Term term, Instant leaderSeenAt) implements LeadershipState {}

  /**
   * This replica has claimed leadership of the next term, and waits to read the claim back from
   * Kafka.
   */
  record ClaimantState(Term term, Term claimed, Instant waitsSince) implements LeadershipState {}

  /** This replica is the leader, because its claim was the first of its term. */
  record LeaderState(Term term, Instant wroteAt) implements LeadershipState {}
}
