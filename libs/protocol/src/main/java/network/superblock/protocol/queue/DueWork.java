package network.superblock.protocol.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;

/** Collects the tasks that the scheduler wants to start, what it needs, and when it runs again. */
final class DueWork {

  private final List<PlanningTask> tasks = new ArrayList<>();
  private final Set<ChainId> neededNodes = new TreeSet<>();
  private final TreeSet<Instant> alarms = new TreeSet<>();

  void start(PlanningTask task) {
    tasks.add(task);
  }

  List<PlanningTask> takeTasks() {
    var taken = List.copyOf(tasks);
    tasks.clear();
    return taken;
  }

  /** Says whether this time is still to come, and if so asks to run again then. */
  boolean waitsFor(Instant time, Instant now) {
    if (time.isAfter(now)) {
      alarms.add(time);
    }
    return time.isAfter(now);
  }

  /** Notes that users' simulations must leave the planning nodes of these rollups alone. */
  void need(Collection<ChainId> chains) {
    neededNodes.addAll(chains);
  }

  Set<ChainId> neededNodes() {
    return Set.copyOf(neededNodes);
  }

  /** Forgets the alarms and the needs, because each run of the scheduler names them anew. */
  void reset() {
    alarms.clear();
    neededNodes.clear();
  }

  Optional<Instant> wakeAt() {
    return alarms.stream().findFirst();
  }
}
