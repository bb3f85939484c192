package network.superblock.slot.status;

import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import network.superblock.api.slot.InstanceReport;
import network.superblock.api.slot.SlotReport;
import network.superblock.api.slot.SlotStreamEvent;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.http.RecentEvents;
import network.superblock.service.http.StreamEvent;
import network.superblock.slot.SlotObserver;
import network.superblock.slot.domain.SlotState;
import network.superblock.slot.domain.leadership.LeadershipState;
import org.springframework.stereotype.Component;

/** Keeps reports of the last slots. The publisher's thread writes, and any thread reads. */
@Component
public final class RecentSlotReports implements SlotObserver {

  /** How many recent slots the API serves. */
  public static final int SLOTS_KEPT = 128;

  private static final int EVENTS_KEPT = 4_096;

  private final SlotSchedule schedule;
  private final NavigableMap<Slot, SlotReportBuilder> builders = new TreeMap<>();
  private final RecentEvents<SlotStreamEvent> events = new RecentEvents<>(EVENTS_KEPT);
  private final NewEventSignal newEvents = new NewEventSignal();
  private LeaderClaim leader = new LeaderClaim(new Term(0), "none");
  private String leadershipState = "CATCHING_UP";

  public RecentSlotReports(SlotSchedule schedule) {
    this.schedule = schedule;
  }

  /** Builds one slot's REST API report from the slot topic's records. */
  private static final class SlotReportBuilder {
    final SlotOpening opening;
    final Instant startedAt;
    final SortedMap<InstanceId, InstanceReport> instances = new TreeMap<>();
    String state = "FREE";
    Optional<SlotReport.Closing> closing = Optional.empty();

    SlotReportBuilder(SlotOpening opening, Instant startedAt) {
      this.opening = opening;
      this.startedAt = startedAt;
    }
  }

  public synchronized Optional<SlotReport> latest() {
    return builders.isEmpty() ? Optional.empty() : report(builders.lastKey());
  }

  public synchronized Optional<SlotReport> report(Slot slot) {
    return Optional.ofNullable(builders.get(slot)).map(this::report);
  }

  /** Lists the slots before {@code before}, newest first. */
  public synchronized List<SlotReport> before(Slot before, int limit) {
    return builders.headMap(before, false).descendingMap().values().stream()
        .limit(limit)
        .map(this::report)
        .toList();
  }

  /**
   * Returns the rollup pairs between which xTs were suspended at the last slot's start. Both
   * rollups must reset their mailbox roots to resume, so each pair maps to those that have done so.
   */
  public synchronized SortedMap<ChainPair, SortedSet<ChainId>> suspended() {
    return builders.isEmpty()
        ? new TreeMap<>()
        : builders.lastEntry().getValue().opening.ledger().suspended();
  }

  public synchronized LeaderClaim leader() {
    return leader;
  }

  /** Returns this replica's role: CATCHING_UP, FOLLOWING, CLAIMING or LEADING. */
  public synchronized String leadershipState() {
    return leadershipState;
  }

  public RecentEvents<SlotStreamEvent> events() {
    return events;
  }

  public NewEventSignal newEvents() {
    return newEvents;
  }

  @Override
  public synchronized void leadershipChanged(LeadershipState next) {
    leadershipState =
        switch (next) {
          case LeadershipState.FollowerState _ -> "FOLLOWING";
          case LeadershipState.ClaimantState _ -> "CLAIMING";
          case LeadershipState.LeaderState _ -> "LEADING";
        };
  }

  @Override
  public void read(SlotEntry entry, SlotState state) {
    if (enter(entry, state)) {
      newEvents.signal();
    }
  }

  private synchronized boolean enter(SlotEntry entry, SlotState state) {
    var at = entry.timestamp();
    var writer = new LeaderClaim(entry.leader().term(), entry.leader().replica());
    var isNewLeader = !writer.equals(leader);
    leader = writer;
    switch (entry.record()) {
      case LeaderClaim _ -> {
        return isNewLeader;
      }
      case SlotRecord.Opens opens -> {
        builders.put(opens.slot(), new SlotReportBuilder(opens.opening(), at));
        while (builders.size() > SLOTS_KEPT) {
          builders.pollFirstEntry();
        }
      }
      case StartSc start ->
          builder(start.slot())
              .ifPresent(s -> s.instances.put(start.instance(), InstanceReport.started(start, at)));
      case Decided decided ->
          builder(decided.slot())
              .ifPresent(s ->
                  s.instances.computeIfPresent(
                      decided.instance(), (_, instance) -> instance.decided(decided, at)));
      case RequestSeal seal -> builder(seal.slot()).ifPresent(s -> s.state = "SEALED");
      case SlotClosed closed ->
          builder(closed.slot())
              .ifPresent(s -> {
                s.state = "CLOSED";
                s.closing = Optional.of(closing(closed, at));
              });
      case SlotRecord.PreCommit _ -> {
        return false;
      }
      case VoteReleased _, XtsOverdue _ -> {}
    }
    var slot = ((SlotRecord.InSlot) entry.record()).slot();
    if (state instanceof SlotState.InSlot open) {
      builder(open.openSlot().slot()).ifPresent(s -> s.state = nameOf(open));
    }
    var shown = builder(slot).map(s -> s.state).orElse("CLOSED");
    // Add 1, because event ids start at 1 and Kafka offsets at 0.
    events.add(
        new StreamEvent<>(
            entry.offset() + 1,
            entry.record().getClass().getSimpleName(),
            SlotStreamEvents.of(slot, shown, entry)));
    return true;
  }

  private Optional<SlotReportBuilder> builder(Slot slot) {
    return Optional.ofNullable(builders.get(slot));
  }

  private SlotReport report(SlotReportBuilder builder) {
    var slot = builder.opening.slot();
    return new SlotReport(
        slot,
        builder.state,
        List.copyOf(builder.opening.heads().keySet()),
        builder.startedAt,
        schedule.cutoverOf(slot),
        List.copyOf(builder.instances.values()),
        builder.closing);
  }

  private static SlotReport.Closing closing(SlotClosed closed, Instant at) {
    var superblock =
        switch (closed.outcome()) {
          case Outcome.Built built -> Optional.of(SlotReport.BuiltSuperblock.of(built));
          case Outcome.NothingToSettle _ -> Optional.<SlotReport.BuiltSuperblock>empty();
        };
    return new SlotReport.Closing(at, superblock, List.copyOf(closed.leftOut()));
  }

  private static String nameOf(SlotState.InSlot state) {
    return switch (state) {
      case SlotState.Free _ -> "FREE";
      case SlotState.Locked _ -> "LOCKED";
      case SlotState.Sealing _ -> "SEALING";
    };
  }
}
