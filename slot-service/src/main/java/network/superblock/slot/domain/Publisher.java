package network.superblock.slot.domain;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.slot.domain.PublisherEffect.Append;
import network.superblock.slot.domain.PublisherEffect.ReadInputs;
import network.superblock.slot.domain.PublisherEffect.SendHeartbeat;
import network.superblock.slot.domain.PublisherEffect.StopInputs;
import network.superblock.slot.domain.PublisherEffect.WakeAt;
import network.superblock.slot.domain.PublisherInput.AppendFailed;
import network.superblock.slot.domain.PublisherInput.Appended;
import network.superblock.slot.domain.PublisherInput.HeartbeatRead;
import network.superblock.slot.domain.PublisherInput.InputRead;
import network.superblock.slot.domain.PublisherInput.InputsCaughtUp;
import network.superblock.slot.domain.PublisherInput.LogCaughtUp;
import network.superblock.slot.domain.PublisherInput.LogIsWhole;
import network.superblock.slot.domain.PublisherInput.LogRead;
import network.superblock.slot.domain.PublisherInput.TimePassed;
import network.superblock.slot.domain.leadership.Leadership;
import network.superblock.slot.domain.leadership.LeadershipEffect;
import network.superblock.slot.domain.leadership.LeadershipEvent;
import network.superblock.slot.domain.leadership.LeadershipRules;
import network.superblock.slot.domain.leadership.LeadershipState;
import network.superblock.slot.domain.leadership.LeadershipState.ClaimantState;
import network.superblock.slot.domain.leadership.LeadershipState.FollowerState;
import network.superblock.slot.domain.leadership.LeadershipState.LeaderState;
import network.superblock.slot.domain.scheduling.SlotRules;

/**
 * The state machine of one publisher replica. Takes one input at a time and returns effects,
 * without a clock, thread or I/O. Every replica applies the slot log; the leader's state also
 * includes its own records that it has not read back yet. Confined to one thread.
 */
public final class Publisher {

  private static final String LOST_LOG =
      "sbcp.slot holds no StartSlot any more, and no running leader knows the network's"
          + " state: restore the topic as docs/operators/backup.md says, then start slot-service";

  private final SlotRules rules;
  private final LeadershipRules replicas;
  private final Leadership leadership;
  private final ActiveRollupSource rollups;
  private final List<PublisherEffect> effects = new ArrayList<>();
  private final List<SlotRecord> unwritten = new ArrayList<>();
  private SlotState followed;
  private InputOffsets inputs = InputOffsets.NONE;
  private boolean isLogKnown;
  private boolean isCaughtUp;
  private boolean isAppending;
  private LeadershipState leadershipState = new FollowerState(new Term(0), Instant.EPOCH);
  private Optional<SlotDriver> leader = Optional.empty();
  private Instant timerDeadline = Instant.MIN;

  public Publisher(
      SlotRules rules, LeadershipRules replicas, Ledger genesis, ActiveRollupSource rollups) {
    this.rules = rules;
    this.replicas = replicas;
    this.leadership = new Leadership(replicas);
    this.rollups = rollups;
    this.followed = SlotLogApplier.beforeFirst(genesis);
  }

  /**
   * Processes an input and returns the effects to run.
   *
   * @param now the replica's local time, which drives its timers
   * @throws IllegalStateException if the slot log is corrupt or has no slot opening to recover the
   *     state from; the replica must then stop
   */
  public List<PublisherEffect> on(PublisherInput input, Instant now) {
    switch (input) {
      case LogIsWhole _ -> isLogKnown = true;
      case LogRead(var record) -> follow(record, now);
      case LogCaughtUp(var term) -> {
        isCaughtUp = true;
        leadershipState = Leadership.caughtUp(term, now);
      }
      case HeartbeatRead(var term) -> apply(new LeadershipEvent.HeartbeatRead(term), now);
      case InputRead read -> leaderOf(read.term()).ifPresent(l -> l.read(read, now));
      case InputsCaughtUp(var term) -> leaderOf(term).ifPresent(l -> l.hasReadInputs(now));
      case Appended _ -> {
        isAppending = false;
        apply(new LeadershipEvent.Written(), now);
      }
      case AppendFailed _ -> {
        isAppending = false;
        apply(new LeadershipEvent.AppendFailed(), now);
      }
      // If the clock was set back, the timer has fired too early and must be set again.
      case TimePassed _ -> timerDeadline = Instant.MIN;
    }
    if (isCaughtUp) {
      advance(now);
    }
    var ordered = List.copyOf(effects);
    effects.clear();
    return ordered;
  }

  /** Returns this replica's role in the leader election. */
  public LeadershipState leadershipState() {
    return leadershipState;
  }

  /** Returns the current slot's state, including settlement, as far as this replica knows it. */
  public SlotState state() {
    return leader.map(SlotDriver::state).orElse(followed);
  }

  private void follow(SlotRecord record, Instant now) {
    if (record instanceof SlotRecord.Opens opens) {
      followed =
          isLogKnown ? SlotLogApplier.apply(followed, opens) : SlotLogApplier.startingWith(opens);
      inputs = opens.opening().inputs();
      isLogKnown = true;
    } else if (isLogKnown) {
      followed = SlotLogApplier.apply(followed, record);
    }
    if (isCaughtUp) {
      apply(
          record instanceof SlotRecord.LeaderClaim claim
              ? new LeadershipEvent.ClaimRead(claim)
              : new LeadershipEvent.LeaderRecordRead(),
          now);
    }
  }

  private void advance(Instant now) {
    leader.ifPresent(l -> {
      l.fireDueTimers(now);
      l.takeRecords().forEach(this::write);
    });
    // Skip the leader's heartbeat while it writes other records, which also show it is alive.
    if (!isAppending && unwritten.isEmpty()) {
      apply(new LeadershipEvent.Ticked(), now);
    }
    if (!isAppending && !unwritten.isEmpty()) {
      append();
    }
    wake(now);
  }

  /**
   * Queues a record for the slot topic. Repeats the leadership claim before each slot starts, so
   * that consumers can identify the leader after Kafka's retention has deleted the original.
   */
  private void write(SlotRecord record) {
    if (record instanceof SlotRecord.Opens) {
      unwritten.add(new SlotRecord.LeaderClaim(leadershipState.term(), replicas.replica()));
    }
    unwritten.add(record);
  }

  private void append() {
    var term =
        switch (leadershipState) {
          case ClaimantState s -> s.claimed();
          case FollowerState _, LeaderState _ -> leadershipState.term();
        };
    effects.add(new Append(term, unwritten));
    unwritten.clear();
    isAppending = true;
  }

  private void wake(Instant now) {
    var next = leader.map(l -> l.next(now)).orElse(Instant.MAX);
    if (!isAppending) {
      var electionDeadline =
          switch (leadershipState) {
            case FollowerState s -> s.leaderSeenAt().plus(replicas.leaderTimeout());
            case ClaimantState s -> s.waitsSince().plus(replicas.leaderTimeout());
            case LeaderState s -> s.wroteAt().plus(replicas.heartbeat());
          };
      if (electionDeadline.isBefore(next)) {
        next = electionDeadline;
      }
    }
    // Keep the pending wake-up timer if it fires no later than the next deadline. Waking up early
    // is cheaper than rescheduling the timer after every input.
    var isSet = now.isBefore(timerDeadline) && !next.isBefore(timerDeadline);
    if (isSet || next.equals(Instant.MAX)) {
      return;
    }
    timerDeadline = next;
    effects.add(new WakeAt(next));
  }

  private void apply(LeadershipEvent event, Instant now) {
    var step = leadership.on(leadershipState, event, now);
    leadershipState = step.state();
    for (var effect : step.effects()) {
      carryOut(effect, now);
    }
  }

  private void carryOut(LeadershipEffect effect, Instant now) {
    switch (effect) {
      case LeadershipEffect.AppendClaim(var claim) -> {
        if (!isLogKnown) {
          throw new IllegalStateException(LOST_LOG);
        }
        unwritten.add(claim);
      }
      case LeadershipEffect.WriteHeartbeat(var claim) -> {
        effects.add(new SendHeartbeat(claim));
        isAppending = true;
      }
      case LeadershipEffect.BecomeLeader _ -> {
        leader = Optional.of(new SlotDriver(rules, rollups, followed, inputs, now));
        effects.add(new ReadInputs(leadershipState.term(), inputs));
      }
      case LeadershipEffect.StepDown _ -> {
        leader = Optional.empty();
        unwritten.clear();
        effects.add(new StopInputs());
      }
    }
  }

  private Optional<SlotDriver> leaderOf(Term term) {
    return leader.filter(_ -> leadershipState.term().equals(term));
  }
}
