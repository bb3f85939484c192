package network.superblock.slot.domain;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.slot.domain.PublisherInput.InputRead;
import network.superblock.slot.domain.SlotEvent.CutoverNear;
import network.superblock.slot.domain.SlotEvent.CutoverReached;
import network.superblock.slot.domain.SlotEvent.OffersReplayed;
import network.superblock.slot.domain.SlotEvent.Received;
import network.superblock.slot.domain.SlotEvent.SlotDue;
import network.superblock.slot.domain.SlotEvent.TookLead;
import network.superblock.slot.domain.SlotEvent.VotingTimedOut;
import network.superblock.slot.domain.SlotState.Building;
import network.superblock.slot.domain.SlotState.InSlot;
import network.superblock.slot.domain.SlotState.Sealing;
import network.superblock.slot.domain.SlotState.StartingSlot;
import network.superblock.slot.domain.scheduling.SlotRules;

/**
 * Runs the slot state machine for one leader term. It first replays the previous leader's inputs,
 * and only then starts xTs or starts and ends slots. Otherwise it could treat blocks as missing
 * that the block store has already accepted.
 */
final class SlotDriver {

  private final SlotRules rules;
  private final SlotSchedule schedule;
  private final ActiveRollupSource rollups;
  private final SlotProtocol protocol;
  private final SortedMap<String, Long> inputs;
  private final SortedMap<InstanceId, Instant> deadlines = new TreeMap<>();
  private final List<SlotRecord> records = new ArrayList<>();
  private final List<ProtocolMessage> heldOffers = new ArrayList<>();
  private final Instant replayDeadline;
  private SlotState state;
  private boolean hasReadInputs;

  /** Takes over as leader at {@code now}, and first aborts all undecided bundles. */
  SlotDriver(
      SlotRules rules,
      ActiveRollupSource rollups,
      SlotState state,
      InputOffsets from,
      Instant now) {
    this.rules = rules;
    this.schedule = rules.schedule();
    this.rollups = rollups;
    this.protocol = new SlotProtocol(rules);
    this.inputs = new TreeMap<>(from.next());
    // Time out the replay of the input topics after one slot, in case a topic is unreadable.
    this.replayDeadline = now.plus(schedule.duration());
    this.state = state;
    on(new TookLead(), now);
  }

  SlotState state() {
    return state;
  }

  /** Returns and clears the slot log records produced since the last call, in order. */
  List<SlotRecord> takeRecords() {
    var taken = List.copyOf(records);
    records.clear();
    return taken;
  }

  void read(InputRead input, Instant now) {
    inputs.merge(input.partition(), input.offset() + 1, Math::max);
    var message = input.message();
    if (!hasReadInputs && (message instanceof XtOffer || message instanceof XtCancellation)) {
      heldOffers.add(message);
    } else {
      on(new Received(message), now);
    }
  }

  void hasReadInputs(Instant now) {
    hasReadInputs = true;
    on(new OffersReplayed(List.copyOf(heldOffers)), now);
    heldOffers.clear();
  }

  /** Fires the timers that are due at {@code now}. */
  void fireDueTimers(Instant now) {
    if (!hasReadInputs && !now.isBefore(replayDeadline)) {
      hasReadInputs(now);
    }
    if (!hasReadInputs) {
      return;
    }
    for (var timer : List.copyOf(deadlines.entrySet())) {
      if (!now.isBefore(timer.getValue())) {
        on(new VotingTimedOut(timer.getKey()), now);
      }
    }
    if (state instanceof InSlot open && !now.isBefore(nextOf(open))) {
      var slot = open.openSlot().slot();
      on(
          now.isBefore(schedule.cutoverOf(slot)) ? new CutoverNear(slot) : new CutoverReached(slot),
          now);
    }
    if (state instanceof StartingSlot starting && !now.isBefore(schedule.genesis())) {
      start(nextSlot(starting, now), now);
    }
  }

  /** Returns the leader's next deadline; {@link Instant#MAX} while it awaits the L1 registry. */
  Instant next(Instant now) {
    if (!hasReadInputs) {
      return replayDeadline;
    }
    var next =
        switch (state) {
          case InSlot open -> nextOf(open);
          case StartingSlot _ when now.isBefore(schedule.genesis()) -> schedule.genesis();
          case StartingSlot _ -> Instant.MAX;
        };
    for (var deadline : deadlines.values()) {
      if (deadline.isBefore(next)) {
        next = deadline;
      }
    }
    return next;
  }

  private Instant nextOf(InSlot open) {
    var cutover = schedule.cutoverOf(open.openSlot().slot());
    return switch (open) {
      case Building _ -> cutover.minus(rules.sealGrace());
      case Sealing _ -> cutover;
    };
  }

  /** Returns the next slot to open: the earliest unused one that has time left to start xTs. */
  private Slot nextSlot(StartingSlot starting, Instant now) {
    var open = schedule.openAt(now.plus(rules.sealGrace()));
    var next = starting.ledger().sealed().next();
    return open.isAfter(next) ? open : next;
  }

  private void start(Slot slot, Instant now) {
    rollups
        .activeIn(slot)
        .ifPresent(active -> on(new SlotDue(slot, active, new InputOffsets(inputs)), now));
  }

  private void on(SlotEvent event, Instant now) {
    var step = protocol.on(state, event, now);
    state = step.state();
    for (var record : step.effects()) {
      if (record instanceof SlotRecord.StartSc start) {
        deadlines.put(start.instance(), now.plus(schedule.scpTimer()));
      }
      if (record instanceof SlotRecord.Decided || record instanceof SlotRecord.PreCommit) {
        deadlines.remove(((SlotRecord.OfInstance) record).instance());
      }
      records.add(record);
    }
  }
}
