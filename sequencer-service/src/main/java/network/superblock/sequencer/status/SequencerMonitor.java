package network.superblock.sequencer.status;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import network.superblock.api.sequencer.SequencerReport;
import network.superblock.api.sequencer.SequencerReport.AlarmReport;
import network.superblock.api.sequencer.SequencerStreamEvent;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerStatus;
import network.superblock.sequencer.domain.standalone.BlockClock;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.http.RecentEvents;
import network.superblock.service.http.StreamEvent;
import network.superblock.service.kafka.Registration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Holds the sequencer's status and events. The loop's thread writes, and any thread reads. */
@Component
public final class SequencerMonitor {

  private static final Logger log = LoggerFactory.getLogger(SequencerMonitor.class);

  /** How often a persistent alarm is repeated, so that the monitoring alert stays active. */
  private static final Duration ALARM_INTERVAL = Duration.ofMinutes(1);

  private static final int EVENTS_KEPT = 4_096;
  private static final int ALARMS_KEPT = 20;

  private final ChainId chain;
  private final Duration blockTime;
  private final Registration registration;
  private final MeterRegistry meters;
  private final RecentEvents<SequencerStreamEvent> events = new RecentEvents<>(EVENTS_KEPT);
  private final NewEventSignal eventSignal = new NewEventSignal();
  private final Deque<AlarmReport> alarms = new ArrayDeque<>();
  private final AtomicLong lastEventId;
  private final Timer delay;
  private final Counter fallbacks;
  private volatile Optional<SequencerStatus> status = Optional.empty();
  private volatile Instant stateSince = Instant.EPOCH;
  private volatile String waiting = "starting";
  private volatile boolean isDisabled;
  private volatile Optional<String> unknownFork = Optional.empty();
  private volatile Optional<String> forkWarning = Optional.empty();
  private volatile List<String> versionWarnings = List.of();
  private volatile Instant nextForkAlarm = Instant.MIN;
  private volatile Optional<BlockHeader> clientsHead = Optional.empty();
  private volatile Optional<BlockAttributes> planned = Optional.empty();

  public SequencerMonitor(
      ChainId chain,
      BlockClock blocks,
      Registration registration,
      MeterRegistry meters,
      InstantSource clock) {
    this.chain = chain;
    this.blockTime = blocks.blockTime();
    this.registration = registration;
    this.meters = meters;
    // Seed event ids from the clock, so they keep increasing for subscribers across restarts.
    this.lastEventId = new AtomicLong(clock.millis() * 1000);
    this.delay =
        Timer.builder("superblock.sequencer.block.delay")
            .description("How long after it was due the execution client adopted a block")
            .publishPercentileHistogram()
            .serviceLevelObjectives(Duration.ofMillis(250))
            .register(meters);
    this.fallbacks =
        Counter.builder("superblock.sequencer.fallbacks")
            .description("Blocks that had to leave out the mempool's transactions")
            .register(meters);
    for (var kind : SequencerAlert.class.getPermittedSubclasses()) {
      meters.counter("superblock.sequencer.alarms", "kind", kind.getSimpleName());
    }
    // Register the counters at 0, or Prometheus would miss their first increments.
    var _ = List.of(terminations(true), terminations(false));
    gauge("superblock.sequencer.outstanding", s -> s.outstanding().size());
    gauge("superblock.sequencer.withheld", SequencerStatus::withheld);
    gauge("superblock.sequencer.in.sync", s -> outOfSync(s).isEmpty() ? 1 : 0);
  }

  /** Records, for the status report, why the sequencer is enabled but not running. */
  public void waiting(String reason) {
    waiting = reason;
    status = Optional.empty();
    isDisabled = false;
  }

  /** Records that the operator has disabled the sequencer. */
  public void disabled(String reason) {
    waiting(reason);
    isDisabled = true;
  }

  boolean isDisabled() {
    return isDisabled;
  }

  /** Returns whether the next block is waiting for Kafka or the publisher. */
  boolean holdsBlock() {
    return status.filter(SequencerStatus::holdsBlock).isPresent();
  }

  /** Returns whether this process is an op-conductor follower, so another may be sequencing. */
  public boolean isFollowing() {
    return unknownFork.isEmpty()
        && status
            .filter(now ->
                now.state().equals(new SequencerState.Waiting(SequencerState.WaitReason.FOLLOWING)))
            .isPresent();
  }

  /** Records the execution client's head, which is reported while the sequencer is disabled. */
  public void probed(BlockHeader head) {
    clientsHead = Optional.of(head);
  }

  /** Records the attributes with which the sequencer will make its next block. */
  public void planned(BlockAttributes next) {
    planned = Optional.of(next);
  }

  /** Returns the attributes of the most recently scheduled block, which may be built by now. */
  public Optional<BlockAttributes> lastPlanned() {
    return planned;
  }

  /** Sets or clears the reason why an unsupported hard fork keeps xTs out of the next block. */
  public void forkObjection(Optional<String> reason) {
    unknownFork = reason;
  }

  /** Alerts the operator to an unsupported hard fork, at most once a minute. */
  public void forkAlarm(String reason, Instant now) {
    if (!now.isBefore(nextForkAlarm)) {
      nextForkAlarm = now.plus(ALARM_INTERVAL);
      var alarm = new SequencerAlert.UnknownFork(reason);
      log.error("{}", alarm.text());
      alarmed(alarm, now);
    }
  }

  /** Sets or clears the warning about an unsupported hard fork or a stale fork schedule. */
  public void forkWarning(Optional<String> warning) {
    forkWarning = warning;
  }

  Optional<String> forkWarning() {
    return forkWarning;
  }

  /** Replaces the warnings that op-node or the execution client is too old. */
  public void versionWarnings(List<String> warnings) {
    warnings.stream().filter(it -> !versionWarnings.contains(it)).forEach(it -> log.warn("{}", it));
    versionWarnings = warnings;
  }

  List<String> versionWarnings() {
    return versionWarnings;
  }

  /** Returns an error message if the rollup's block gas limit is too high for it to run xTs. */
  Optional<String> gasLimitObjection() {
    return clientsHead.flatMap(head -> BlockLimits.checkGasLimit(head.gasLimit()));
  }

  /** Returns why the rollup refuses xTs, if an unsupported hard fork is or may be imminent. */
  public Optional<String> unknownFork() {
    return unknownFork;
  }

  /**
   * Records the sequencer's status. If its state has changed, also records how long the last one
   * took.
   */
  public void setStatus(SequencerStatus next, Instant now) {
    var last = status.map(it -> it.state().getClass().getSimpleName());
    if (!last.equals(Optional.of(next.state().getClass().getSimpleName()))) {
      last.ifPresent(state ->
          meters
              .timer("superblock.sequencer.state", "state", state)
              .record(Duration.between(stateSince, now)));
      stateSince = now;
    }
    status = Optional.of(next);
  }

  public void headMoved(Instant timestamp, Instant now) {
    var late = Duration.between(timestamp, now);
    delay.record(late.isNegative() ? Duration.ZERO : late);
  }

  public void cutDown() {
    meters.counter("superblock.sequencer.low.gas.blocks").increment();
  }

  /** Counts an instance that this rollup has finished with its partner, without the leader. */
  public void terminated(boolean isCommit) {
    terminations(isCommit).increment();
  }

  private Counter terminations(boolean isCommit) {
    return meters.counter(
        "superblock.sequencer.terminations", "outcome", isCommit ? "commit" : "abort");
  }

  public void fellBack() {
    fallbacks.increment();
  }

  /** Returns whether this block takes no further xT, whatever time is left until it is due. */
  public boolean isClosed(BlockNumber block) {
    return status.filter(it -> it.closedBlocks().contains(block)).isPresent();
  }

  public void sent(ProtocolMessage message, Instant now) {
    switch (message) {
      case Vote vote -> {
        var ballot =
            switch (vote.ballot()) {
              case Ballot.Commit _ -> "commit";
              case Ballot.Abort(var refusal, _) -> refusal.cause().name().toLowerCase(Locale.ROOT);
            };
        meters.counter("superblock.sequencer.votes", "ballot", ballot).increment();
        publish("vote", List.of(vote.xt()), "votes " + ballot, now);
      }
      case VoteWithdrawn withdrawn -> {
        meters.counter("superblock.sequencer.votes.withdrawn").increment();
        publish("withdrawal", List.of(), "withdraws its vote on " + withdrawn.instance(), now);
      }
      case L2Block block -> {
        meters.counter("superblock.sequencer.blocks").increment();
        publish("block", block.includedXts(), "block " + block.number() + " " + block.hash(), now);
      }
      default -> {}
    }
  }

  public void alarmed(SequencerAlert alarm, Instant now) {
    var kind = alarm.getClass().getSimpleName();
    meters.counter("superblock.sequencer.alarms", "kind", kind).increment();
    synchronized (alarms) {
      alarms.addFirst(new AlarmReport(now, kind, alarm.text()));
      if (alarms.size() > ALARMS_KEPT) {
        alarms.removeLast();
      }
    }
    publish("alarm", List.of(), alarm.text(), now);
  }

  public SequencerReport report() {
    List<AlarmReport> last;
    synchronized (alarms) {
      last = List.copyOf(alarms);
    }
    return status
        .map(s -> SequencerReports.of(chain, blockTime, s, outOfSync(s), last))
        .orElseGet(() ->
            SequencerReports.waiting(
                chain,
                blockTime,
                clientsHead.filter(_ -> isDisabled),
                unknownFork.orElse(waiting),
                last));
  }

  /**
   * Returns why the sequencer is out of sync. If its registration on L1 is faulty, returns that as
   * the root cause, because all Kafka consumers then reject the sequencer's records.
   */
  private Optional<String> outOfSync(SequencerStatus now) {
    return unknownFork.or(() -> now.outOfSync().map(reason -> registration.fault().orElse(reason)));
  }

  public RecentEvents<SequencerStreamEvent> events() {
    return events;
  }

  public NewEventSignal eventSignal() {
    return eventSignal;
  }

  private void publish(String kind, List<XtId> xts, String detail, Instant now) {
    var event = new SequencerStreamEvent(now, xts, detail);
    // Lock so that events are added in id order, since alarms also come from other threads.
    synchronized (events) {
      events.add(new StreamEvent<>(lastEventId.incrementAndGet(), kind, event));
    }
    eventSignal.signal();
  }

  private void gauge(String name, ToDoubleFunction<SequencerStatus> value) {
    Gauge.builder(name, () -> status.map(value::applyAsDouble).orElse(0.0)).register(meters);
  }
}
