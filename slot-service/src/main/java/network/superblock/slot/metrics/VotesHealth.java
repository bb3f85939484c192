package network.superblock.slot.metrics;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.BLOCK_FULL;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.NONCE_TOO_HIGH;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OPERATOR_POLICY;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.STALE_PLAN;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.TOO_SLOW;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.ReasonText;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.slot.SlotObserver;
import network.superblock.slot.domain.SlotState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** A health check that reports any rollup that keeps causing xTs to abort. */
@Component("votesHealthIndicator")
final class VotesHealth implements SlotObserver, HealthIndicator {

  /**
   * How long the health check remembers that a rollup caused an abort. Without this expiry, a
   * recovered rollup would look unhealthy until its next xT.
   */
  private static final Duration FAILURE_TTL = Duration.ofMinutes(1);

  /** A run of consecutive bundle aborts caused by a rollup, with the latest abort reason. */
  private record Streak(Instant first, Instant last, AbortReason reason) {}

  private final Duration tolerated;
  private final InstantSource clock;

  /** Consecutive bundle aborts, by the rollup at fault or the pair whose mailbox roots differ. */
  private final Map<List<ChainId>, Streak> streaks = new LinkedHashMap<>();

  VotesHealth(SlotSchedule schedule, InstantSource clock) {
    this.tolerated = schedule.duration();
    this.clock = clock;
  }

  @Override
  public synchronized void read(SlotEntry entry, SlotState state) {
    if (!(entry.record() instanceof Decided decided)) {
      return;
    }
    var at = entry.timestamp();
    forget(at);
    switch (decided.decision()) {
      case Decision.Commit commit ->
          streaks.keySet().removeIf(commit.votes().keySet()::containsAll);
      case Decision.Abort(var reason, _) -> {
        for (var chains : atFault(reason)) {
          streaks.merge(
              chains, new Streak(at, at, reason), (old, _) -> new Streak(old.first(), at, reason));
        }
      }
    }
  }

  /** Reports DOWN once a rollup has caused aborts for a whole slot, until it commits an xT. */
  @Override
  public synchronized Health health() {
    forget(clock.instant());
    var reasons = new StringJoiner("; ");
    streaks.forEach((chains, streak) -> {
      var lasted = Duration.between(streak.first(), streak.last());
      if (lasted.compareTo(tolerated) >= 0) {
        reasons.add(
            "rollup %s has let no xT%s commit for %d s, so look at its sequencer: %s"
                .formatted(
                    chains.getFirst(),
                    chains.size() == 1 ? "" : " with rollup " + chains.getLast(),
                    lasted.toSeconds(),
                    ReasonText.of(streak.reason())));
      }
    });
    return reasons.length() == 0
        ? Health.up().build()
        : Health.down().withDetail("reason", reasons.toString()).build();
  }

  private void forget(Instant now) {
    streaks.values().removeIf(streak -> streak.last().plus(FAILURE_TTL).isBefore(now));
  }

  private static Collection<List<ChainId>> atFault(AbortReason reason) {
    return switch (reason) {
      case AbortReason.VotedDown(var chain, var refusal) ->
          isOwnFault(refusal) ? Set.of(List.of(chain)) : Set.of();
      case AbortReason.CandidateRejected rejected -> Set.of(List.of(rejected.chain()));
      case AbortReason.TimedOut(var unresponsive) -> unresponsive.stream().map(List::of).toList();
      case AbortReason.RootsDiffer(var one, var other) -> Set.of(List.of(one, other));
      case AbortReason.MailboxMismatch _, AbortReason.CutOff _, AbortReason.LeaderChanged _ ->
          Set.of();
    };
  }

  /**
   * Returns true if an abort vote indicates a fault of the rollup. Excludes causes that users can
   * trigger, so that they cannot make a rollup look unhealthy.
   */
  private static boolean isOwnFault(VoteRefusal refusal) {
    return refusal.isTransient()
        && !Set.of(BLOCK_FULL, STALE_PLAN, NONCE_TOO_HIGH, TOO_SLOW, OPERATOR_POLICY)
            .contains(refusal.cause());
  }
}
