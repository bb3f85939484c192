package network.superblock.xtqueue.domain.scheduler;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the tasks that the scheduler wants to start, and when it runs again. */
final class DueWork {

  private final List<PlanningTask> tasks = new ArrayList<>();
  private Instant wakeAt = Instant.MAX;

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
    if (time.isAfter(now) && time.isBefore(wakeAt)) {
      wakeAt = time;
    }
    return time.isAfter(now);
  }

  /** Forgets the alarm, because each run of the scheduler sets it anew. */
  void reset() {
    wakeAt = Instant.MAX;
  }

  Optional<Instant> wakeAt() {
    return Optional.of(wakeAt).filter(Instant.MAX::isAfter);
  }
}
