package network.superblock.slot.domain.leadership;

import java.time.Duration;
import java.time.Instant;
import network.superblock.protocol.Step;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.slot.domain.leadership.LeadershipEffect.AppendClaim;
import network.superblock.slot.domain.leadership.LeadershipEffect.BecomeLeader;
import network.superblock.slot.domain.leadership.LeadershipEffect.StepDown;
import network.superblock.slot.domain.leadership.LeadershipEffect.WriteHeartbeat;
import network.superblock.slot.domain.leadership.LeadershipEvent.AppendFailed;
import network.superblock.slot.domain.leadership.LeadershipEvent.ClaimRead;
import network.superblock.slot.domain.leadership.LeadershipEvent.HeartbeatRead;
import network.superblock.slot.domain.leadership.LeadershipEvent.LeaderRecordRead;
import network.superblock.slot.domain.leadership.LeadershipEvent.Ticked;
import network.superblock.slot.domain.leadership.LeadershipEvent.Written;
import network.superblock.slot.domain.leadership.LeadershipState.ClaimantState;
import network.superblock.slot.domain.leadership.LeadershipState.FollowerState;
import network.superblock.slot.domain.leadership.LeadershipState.LeaderState;

/**
 * Elects the leader through the log: the first claim of a term wins. Clocks only decide when a
 * replica claims, so safety does not depend on them.
 */
public final class Leadership {

  private final LeadershipRules rules;

  public Leadership(LeadershipRules rules) {
    this.rules = rules;
  }

  private record When(LeadershipState state, LeadershipEvent event) {}

  /** Returns the initial state, follower, of a replica that has just caught up with the log. */
  public static LeadershipState caughtUp(Term term, Instant now) {
    return new FollowerState(term, now);
  }

  public Step<LeadershipState, LeadershipEffect> on(
      LeadershipState state, LeadershipEvent event, Instant now) {
    return switch (new When(state, event)) {
      case When(FollowerState s, LeaderRecordRead _) -> Step.to(new FollowerState(s.term(), now));
      case When(FollowerState s, HeartbeatRead e) when e.term().compareTo(s.term()) >= 0 ->
          Step.to(new FollowerState(s.term(), now));
      // A follower stays a follower even if it reads its own earlier leadership claim, which it had
      // given up on. That term then times out, and a new election follows.
      case When(FollowerState _, ClaimRead e) -> Step.to(new FollowerState(e.claim().term(), now));
      case When(FollowerState s, Ticked _)
          when hasElapsed(s.leaderSeenAt(), rules.leaderTimeout(), now) ->
          claim(s, now);

      case When(ClaimantState s, ClaimRead e) when isOurs(e.claim(), s.claimed()) ->
          Step.to(new LeaderState(s.claimed(), now), new BecomeLeader());
      case When(ClaimantState _, ClaimRead e) -> Step.to(new FollowerState(e.claim().term(), now));
      case When(ClaimantState s, AppendFailed _) -> Step.to(new FollowerState(s.term(), now));
      // Restart the election timeout once Kafka acknowledges this replica's leadership claim, which
      // an outage may have delayed.
      case When(ClaimantState s, Written _) ->
          Step.to(new ClaimantState(s.term(), s.claimed(), now));
      case When(ClaimantState s, Ticked _)
          when hasElapsed(s.waitsSince(), rules.leaderTimeout(), now) ->
          Step.to(new FollowerState(s.term(), now));

      case When(LeaderState s, ClaimRead e) when isOurs(e.claim(), s.term()) -> Step.to(s);
      case When(LeaderState _, ClaimRead e) ->
          Step.to(new FollowerState(e.claim().term(), now), new StepDown());
      case When(LeaderState s, AppendFailed _) ->
          Step.to(new FollowerState(s.term(), now), new StepDown());
      case When(LeaderState s, Written _) -> Step.to(new LeaderState(s.term(), now));
      case When(LeaderState s, Ticked _) when hasElapsed(s.wroteAt(), rules.heartbeat(), now) ->
          Step.to(s, new WriteHeartbeat(new LeaderClaim(s.term(), rules.replica())));

      case When(_, LeaderRecordRead _),
          When(_, HeartbeatRead _),
          When(_, Written _),
          When(_, AppendFailed _),
          When(_, Ticked _) ->
          Step.to(state);
    };
  }

  private Step<LeadershipState, LeadershipEffect> claim(FollowerState s, Instant now) {
    var next = s.term().next();
    return Step.to(
        new ClaimantState(s.term(), next, now),
        new AppendClaim(new LeaderClaim(next, rules.replica())));
  }

  private boolean isOurs(LeaderClaim claim, Term term) {
    return claim.term().equals(term) && claim.leader().equals(rules.replica());
  }

  private static boolean hasElapsed(Instant since, Duration duration, Instant now) {
    return !now.isBefore(since.plus(duration));
  }
}
