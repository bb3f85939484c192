package network.superblock.xtqueue.domain.scheduler;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the tasks that the scheduler wants to start, and its next wake-up time. */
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

  /** Returns whether the time is in the future, and if so schedules a wake-up for it. */
  boolean waitsFor(Instant time, Instant now) {
    if (time.isAfter(now) && time.isBefore(wakeAt)) {
      wakeAt = time;
    }
    return time.isAfter(now);
  }

  /** Clears the wake-up time, which each run of the scheduler recomputes. */
  void reset() {
    wakeAt = Instant.MAX;
  }

  Optional<Instant> wakeAt() {
    return Optional.of(wakeAt).filter(Instant.MAX::isAfter);
  }
}
