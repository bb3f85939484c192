package network.superblock.slot.domain;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.slot.domain.ledger.LedgerState;
import network.superblock.slot.domain.scheduling.OpenSlotState;

/** The publisher's phase within a slot. Each state holds only the data of that phase. */
public sealed interface SlotState {

  LedgerState ledger();

  SlotState with(LedgerState ledger);

  /** The publisher's usually brief state between the end of a slot's voting and the next slot. */
  record StartingSlot(LedgerState ledger) implements SlotState {
    @Override
    public StartingSlot with(LedgerState next) {
      return new StartingSlot(next);
    }
  }

  sealed interface InSlot extends SlotState {
    OpenSlotState openSlot();

    SortedMap<InstanceId, Instance> running();

    InSlot with(OpenSlotState openSlot, SortedMap<InstanceId, Instance> running);

    @Override
    default LedgerState ledger() {
      return openSlot().ledger();
    }

    @Override
    default InSlot with(LedgerState next) {
      return with(openSlot().with(next));
    }

    default InSlot with(OpenSlotState next) {
      return with(next, running());
    }

    /** Returns an undecided bundle instance, which must exist. */
    default Instance instance(InstanceId id) {
      return Objects.requireNonNull(running().get(id), "not being voted on");
    }

    /** Returns a copy with the vote tally of an undecided bundle instance updated. */
    default InSlot with(InstanceId id, UnaryOperator<ScpLeader> reading) {
      var next = new TreeMap<>(running());
      next.put(id, new Instance(instance(id).start(), reading.apply(instance(id).voting())));
      return with(openSlot(), next);
    }

    /** Returns the undecided bundle instance that involves the chain. There is at most one. */
    default Optional<InstanceId> runningOn(ChainId chain) {
      return running().entrySet().stream()
          .filter(each -> each.getValue().start().bundle().concerns(chain))
          .map(Map.Entry::getKey)
          .findFirst();
    }
  }

  sealed interface Building extends InSlot {

    @Override
    default Building with(OpenSlotState openSlot, SortedMap<InstanceId, Instance> running) {
      return running.isEmpty() ? new Free(openSlot) : new Locked(openSlot, running);
    }
  }

  record Free(OpenSlotState openSlot) implements Building {
    @Override
    public SortedMap<InstanceId, Instance> running() {
      return Collections.emptySortedMap();
    }
  }

  record Locked(OpenSlotState openSlot, SortedMap<InstanceId, Instance> running)
      implements Building {
    public Locked {
      if (running.isEmpty()) {
        throw new IllegalArgumentException("nothing is being voted on");
      }
      running = Collections.unmodifiableSortedMap(new TreeMap<>(running));
    }
  }

  /**
   * The slot is about to be sealed: no new bundle starts, but running ones are still decided. This
   * state is local to the leader, and is not written to the slot log.
   */
  record Sealing(OpenSlotState openSlot, SortedMap<InstanceId, Instance> running)
      implements InSlot {
    public Sealing {
      running = Collections.unmodifiableSortedMap(new TreeMap<>(running));
    }

    @Override
    public Sealing with(OpenSlotState nextOpenSlot, SortedMap<InstanceId, Instance> nextRunning) {
      return new Sealing(nextOpenSlot, nextRunning);
    }
  }

  /** A bundle that is being voted on. */
  record Instance(StartSc start, ScpLeader voting) {}
}
