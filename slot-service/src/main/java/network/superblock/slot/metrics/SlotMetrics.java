package network.superblock.slot.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.slot.SlotObserver;
import network.superblock.slot.domain.SlotState;
import network.superblock.slot.domain.leadership.LeadershipState;
import org.springframework.stereotype.Component;

/**
 * Records metrics on slots, decisions and leadership from the slot topic. Old records replayed at
 * startup are not counted, because they would appear as a burst of activity. Confined to the
 * publisher's thread.
 */
@Component
final class SlotMetrics implements SlotObserver {

  private final MeterRegistry meters;
  private final SlotSchedule schedule;
  private final Map<InstanceId, Instant> started = new HashMap<>();
  private final AtomicLong slot;
  private final AtomicLong superblock;
  private final AtomicLong term;
  private final AtomicLong leading;
  private final AtomicLong running;
  private boolean caughtUp;
  private Optional<TimedState> phase = Optional.empty();

  /** A phase of the current slot, and the time at which it began. */
  private record TimedState(String state, Instant since) {}

  SlotMetrics(MeterRegistry meters, SlotSchedule schedule) {
    this.meters = meters;
    this.schedule = schedule;
    this.slot = gauge("superblock.slot.number");
    this.superblock = gauge("superblock.superblock.number");
    this.term = gauge("superblock.leader.term");
    this.leading = gauge("superblock.leader.leading");
    this.running = gauge("superblock.scp.running");
  }

  @Override
  public void read(SlotEntry read, SlotState state) {
    updateGauges(read);
    if (caughtUp) {
      count(read);
    }
    running.set(started.size());
    enter(state.getClass().getSimpleName(), read);
  }

  /**
   * Updates the term, slot and superblock gauges from a log record, even an old one that is
   * replayed at startup.
   */
  private void updateGauges(SlotEntry read) {
    term.set(read.leader().term().value());
    if (read.record() instanceof Opens opens) {
      slot.set(opens.slot().value());
      superblock.set(opens.opening().ledger().number().value());
      started.keySet().retainAll(opens.opening().ledger().undecided().keySet());
    }
    if (read.record() instanceof StartSc start) {
      started.put(start.instance(), read.timestamp());
    }
    if (read.record() instanceof SlotClosed(_, Outcome.Built built, _)) {
      superblock.set(built.number().value());
    }
  }

  private void count(SlotEntry read) {
    switch (read.record()) {
      case Decided decided -> decided(decided, read);
      case RequestSeal seal ->
          timer("superblock.slot.cutover.lag").record(since(schedule.cutoverOf(seal.slot()), read));
      case SlotClosed closed -> closed(closed, read);
      case LeaderClaim _,
          Opens _,
          StartSc _,
          SlotRecord.PreCommit _,
          VoteReleased _,
          XtsOverdue _ -> {}
    }
  }

  private void enter(String state, SlotEntry read) {
    if (phase.filter(now -> now.state.equals(state)).isPresent()) {
      return;
    }
    if (caughtUp) {
      phase.ifPresent(left ->
          meters
              .timer("superblock.slot.state", "state", left.state)
              .record(since(left.since, read)));
    }
    phase = Optional.of(new TimedState(state, read.timestamp()));
  }

  @Override
  public void written(List<SlotRecord> records, Duration took) {
    timer("superblock.slot.append").record(took);
    meters.counter("superblock.slot.records").increment(records.size());
  }

  @Override
  public void leadershipChanged(LeadershipState leadershipState) {
    // A change of role implies that the replica has caught up with the slot topic.
    caughtUp = true;
    leading.set(leadershipState instanceof LeadershipState.LeaderState ? 1 : 0);
  }

  private void decided(Decided decided, SlotEntry read) {
    var outcome = outcome(decided.decision());
    meters.counter("superblock.scp.decisions", "outcome", outcome).increment();
    meters.summary("superblock.scp.bundle.size", "outcome", outcome).record(decided.xts().size());
    var startedAt = started.remove(decided.instance());
    if (startedAt != null) {
      meters.timer("superblock.scp.duration", "outcome", outcome).record(since(startedAt, read));
    }
  }

  private void closed(SlotClosed closed, SlotEntry read) {
    var outcome =
        switch (closed.outcome()) {
          case Outcome.Built _ -> "built";
          case Outcome.NothingToSettle _ -> "nothing_to_settle";
        };
    meters.counter("superblock.slot.closed", "outcome", outcome).increment();
    timer("superblock.slot.settling").record(since(schedule.cutoverOf(closed.slot()), read));
  }

  private static String outcome(Decision decision) {
    return switch (decision) {
      case Decision.Commit _ -> "committed";
      case Decision.Abort(AbortReason.VotedDown _, _) -> "voted_down";
      case Decision.Abort(AbortReason.MailboxMismatch _, _) -> "mailbox_mismatch";
      case Decision.Abort(AbortReason.RootsDiffer _, _) -> "roots_differ";
      case Decision.Abort(AbortReason.TimedOut _, _) -> "timeout";
      case Decision.Abort(AbortReason.CutOff _, _) -> "cutover";
      case Decision.Abort(AbortReason.CandidateRejected _, _) -> "candidate_rejected";
      case Decision.Abort(AbortReason.LeaderChanged _, _) -> "leader_changed";
    };
  }

  private static Duration since(Instant instant, SlotEntry read) {
    var elapsed = Duration.between(instant, read.timestamp());
    return elapsed.isNegative() ? Duration.ZERO : elapsed;
  }

  private Timer timer(String name) {
    return Timer.builder(name).publishPercentileHistogram().register(meters);
  }

  private AtomicLong gauge(String name) {
    return meters.gauge(name, new AtomicLong());
  }
}
