package network.superblock.protocol.slot;

import static java.util.stream.Collectors.toCollection;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.scp.ScpLeader;

/** The publisher's place in a slot. Each state holds exactly the data that exists in it. */
public sealed interface SlotState {

  LedgerState ledger();

  SlotState with(LedgerState ledger);

  /** Between the seal of one slot and the start of the next: the same batch, if all goes well. */
  record StartingSlot(LedgerState ledger) implements SlotState {
    @Override
    public StartingSlot with(LedgerState next) {
      return new StartingSlot(next);
    }
  }

  /** A slot is open. */
  sealed interface InSlot extends SlotState {
    SlotRun run();

    /** The instances being voted on. */
    SortedMap<InstanceId, Instance> running();

    InSlot with(SlotRun run, SortedMap<InstanceId, Instance> running);

    @Override
    default LedgerState ledger() {
      return run().ledger();
    }

    @Override
    default InSlot with(LedgerState next) {
      return with(run().with(next));
    }

    default InSlot with(SlotRun next) {
      return with(next, running());
    }

    /**
     * An instance that is being voted on.
     *
     * @throws NullPointerException if it is not
     */
    default Instance instance(InstanceId id) {
      return Objects.requireNonNull(running().get(id), "not being voted on");
    }

    /** With something read of an instance that is being voted on. */
    default InSlot with(InstanceId id, UnaryOperator<ScpLeader> reading) {
      var next = new TreeMap<>(running());
      next.put(id, new Instance(instance(id).start(), reading.apply(instance(id).voting())));
      return with(run(), next);
    }

    /** The instance that the chain takes part in; it is one at most. */
    default Optional<InstanceId> runningOn(ChainId chain) {
      return running().entrySet().stream()
          .filter(each -> each.getValue().start().bundle().concerns(chain))
          .map(Map.Entry::getKey)
          .findFirst();
    }

    /** The chains that take part in a running instance. */
    default SortedSet<ChainId> busyChains() {
      return running().values().stream()
          .flatMap(instance -> instance.voting().participants().keySet().stream())
          .collect(toCollection(TreeSet::new));
    }
  }

  /** xTs may start. */
  sealed interface Building extends InSlot {

    @Override
    default Building with(SlotRun run, SortedMap<InstanceId, Instance> running) {
      return running.isEmpty() ? new Free(run) : new Locked(run, running);
    }
  }

  /** No xT is being voted on. */
  record Free(SlotRun run) implements Building {
    @Override
    public SortedMap<InstanceId, Instance> running() {
      return Collections.emptySortedMap();
    }
  }

  /** At least one xT is being voted on. */
  record Locked(SlotRun run, SortedMap<InstanceId, Instance> running) implements Building {
    public Locked {
      if (running.isEmpty()) throw new IllegalArgumentException("nothing is being voted on");
      running = Collections.unmodifiableSortedMap(new TreeMap<>(running));
    }
  }

  /**
   * The cutover is near: no xT starts, those that run are still decided. Only the leader's clock
   * says so; to whoever folds the log the slot is Free or Locked until its seal.
   */
  record Sealing(SlotRun run, SortedMap<InstanceId, Instance> running) implements InSlot {
    public Sealing {
      running = Collections.unmodifiableSortedMap(new TreeMap<>(running));
    }

    @Override
    public Sealing with(SlotRun nextRun, SortedMap<InstanceId, Instance> nextRunning) {
      return new Sealing(nextRun, nextRunning);
    }
  }

  /** A bundle that is being voted on. */
  record Instance(StartSc start, ScpLeader voting) {}
}
