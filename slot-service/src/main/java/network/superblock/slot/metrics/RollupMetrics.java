package network.superblock.slot.metrics;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.slot.SlotObserver;
import network.superblock.slot.domain.SlotState;
import network.superblock.slot.domain.leadership.LeadershipState;
import org.springframework.stereotype.Component;

/**
 * Metrics on each rollup's votes and outstanding xTs. Only the leader counts votes; all replicas
 * report the same outstanding xTs. Confined to the replica's thread.
 */
@Component
final class RollupMetrics implements SlotObserver {

  private final MeterRegistry meters;
  private final InstantSource clock;
  private final Map<InstanceId, Voting> votings = new HashMap<>();
  private final MultiGauge outstanding;
  private final MultiGauge headAges;
  private final MultiGauge suspended;
  private boolean caughtUp;

  /** The start time of a bundle under vote, and the arrival time of its latest vote. */
  private record Voting(Instant started, Optional<Instant> last) {}

  RollupMetrics(MeterRegistry meters, InstantSource clock) {
    this.meters = meters;
    this.clock = clock;
    this.outstanding =
        MultiGauge.builder("superblock.xts.outstanding")
            .description("Committed xTs of sealed slots that no accepted block of the rollup holds")
            .register(meters);
    this.suspended =
        MultiGauge.builder("superblock.pair.suspended")
            .description("1 for each pair of rollups that runs no xT until both admins resume it")
            .register(meters);
    this.headAges = MultiGauge.builder("superblock.rollup.head.age.seconds").register(meters);
  }

  @Override
  public void leadershipChanged(LeadershipState leadershipState) {
    votings.clear();
    // A change of role implies that the replica has caught up with the slot topic, so the metrics
    // can start counting records.
    caughtUp = true;
  }

  @Override
  public void received(ProtocolMessage message) {
    if (message instanceof Vote vote) {
      voted(vote, clock.instant());
    }
    if (message instanceof VoteWithdrawn withdrawn) {
      var chain = withdrawn.from().toString();
      meters.counter("superblock.scp.withdrawn", "chain", chain).increment();
    }
  }

  @Override
  public void read(SlotEntry entry, SlotState state) {
    switch (entry.record()) {
      case StartSc start ->
          votings.put(start.instance(), new Voting(clock.instant(), Optional.empty()));
      case Decided decided -> decided(decided.instance());
      case Opens opens -> opened(opens.opening(), entry.timestamp());
      case SlotClosed closed when caughtUp ->
          closed.leftOut().forEach(chain -> countLeftOut(chain, 1));
      case SlotClosed _,
          LeaderClaim _,
          SlotRecord.PreCommit _,
          VoteReleased _,
          XtsOverdue _,
          RequestSeal _ -> {}
    }
  }

  private void countLeftOut(ChainId chain, int slots) {
    meters.counter("superblock.slot.left.out", "chain", chain.toString()).increment(slots);
  }

  private void opened(SlotOpening opening, Instant now) {
    var rows = new ArrayList<MultiGauge.Row<?>>();
    for (var chain : opening.heads().keySet()) {
      // Register the counter at 0, or Prometheus would miss its first increment.
      countLeftOut(chain, 0);
      var age = between(opening.acceptedUpTo(chain).orElse(now), now);
      rows.add(MultiGauge.Row.of(Tags.of("chain", chain.toString()), age.toSeconds()));
    }
    headAges.register(rows, true);
    owed(opening.ledger());
  }

  private void owed(Ledger ledger) {
    var rows = new ArrayList<MultiGauge.Row<?>>();
    ledger
        .rollups()
        .forEach((chain, rollup) ->
            rows.add(
                MultiGauge.Row.of(
                    Tags.of("chain", chain.toString()),
                    rollup.outstanding().keySet().stream()
                        .mapToInt(instance -> countXts(ledger, rollup, instance))
                        .sum())));
    outstanding.register(rows, true);
    suspended.register(
        ledger.suspended().keySet().stream()
            .<MultiGauge.Row<?>>map(pair ->
                MultiGauge.Row.of(
                    Tags.of("chain", pair.first().toString(), "peer", pair.second().toString()), 1))
            .toList(),
        true);
  }

  /**
   * Counts the xTs of a committed bundle that a rollup has yet to include, or must include again
   * after a reorg.
   */
  private static int countXts(Ledger ledger, RollupLedger rollup, InstanceId instance) {
    var lost = rollup.rewinds().lost().get(instance);
    if (lost != null) {
      return lost.xts().size();
    }
    return requireNonNull(ledger.unsettled().get(instance)).ids().size();
  }

  private void voted(Vote vote, Instant now) {
    var ballot =
        switch (vote.ballot()) {
          case Ballot.Commit _ -> "commit";
          case Ballot.Abort(var refusal, _) -> refusal.cause().name().toLowerCase(Locale.ROOT);
        };
    meters
        .counter("superblock.scp.votes", "chain", vote.from().toString(), "ballot", ballot)
        .increment();
    var voting = votings.get(vote.instance());
    if (voting == null) {
      return;
    }
    if (voting.last.isEmpty()) {
      timer("superblock.scp.first.vote").record(between(voting.started, now));
    }
    votings.put(vote.instance(), new Voting(voting.started, Optional.of(now)));
  }

  private void decided(InstanceId instance) {
    var voting = votings.remove(instance);
    if (voting == null) {
      return;
    }
    voting.last.ifPresent(
        last -> timer("superblock.scp.last.vote").record(between(voting.started, last)));
  }

  private static Duration between(Instant from, Instant to) {
    var elapsed = Duration.between(from, to);
    return elapsed.isNegative() ? Duration.ZERO : elapsed;
  }

  private Timer timer(String name) {
    return Timer.builder(name).publishPercentileHistogram().register(meters);
  }
}
