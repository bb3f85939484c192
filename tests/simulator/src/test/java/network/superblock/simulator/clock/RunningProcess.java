package network.superblock.simulator.clock;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** One run of a process, from its start to its end. What it has in memory ends with it. */
public final class RunningProcess {

  private final VirtualClock clock;
  private final Consumer<RunningProcess> exited;
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final List<RunningProcess> parts = new ArrayList<>();
  private Consumer<Runnable> shutdown = Runnable::run;
  private long pausedMillis;
  private long pausedAt;
  private boolean isPaused;
  private boolean isCutOff;
  private boolean hasLostKafka;
  private boolean hasEnded;

  RunningProcess(VirtualClock clock, Consumer<RunningProcess> exited) {
    this.clock = clock;
    this.exited = exited;
  }

  /** What the process's local clock shows. */
  public Instant now() {
    return clock.now();
  }

  /** Does something in the process: later if it is paused, never if it has ended. */
  public void run(Runnable action) {
    if (hasEnded) {
      return;
    }
    if (isPaused) {
      waiting.add(action);
    } else {
      action.run();
    }
  }

  public void after(long millis, Runnable action) {
    clock.after(millis, () -> run(action));
  }

  /** Does something when the process's local clock shows {@code instant}, at once if it is past. */
  public void at(Instant instant, Runnable action) {
    clock.at(instant, () -> run(action));
  }

  public boolean hasEnded() {
    return hasEnded;
  }

  /** Whether no connection of the process reaches anything. */
  public boolean isCutOff() {
    return isCutOff;
  }

  /** Whether the process's connections to Kafka reach nothing, although others may. */
  public boolean hasLostKafka() {
    return hasLostKafka || isCutOff;
  }

  /** The program can't go on. */
  public void exit() {
    end();
    exited.accept(this);
  }

  /** Starts threads that share the process's fate, but can also exit alone. */
  public RunningProcess part() {
    var part = new RunningProcess(clock, _ -> {});
    part.isCutOff = isCutOff;
    part.hasLostKafka = hasLostKafka;
    parts.add(part);
    return part;
  }

  /** On SIGTERM the hook runs, and the process ends when the hook runs its argument. */
  public void onShutdown(Consumer<Runnable> hook) {
    shutdown = hook;
  }

  /** Returns the time of the process's clock, less all pauses of more than a second. */
  public Instant runningTime() {
    return now().minusMillis(pausedMillis);
  }

  void shutDown(Runnable done) {
    run(() -> shutdown.accept(done));
  }

  void end() {
    parts.forEach(RunningProcess::end);
    hasEnded = true;
    waiting.clear();
  }

  void pause() {
    pausedAt = isPaused ? pausedAt : clock.millis();
    isPaused = true;
    parts.forEach(RunningProcess::pause);
  }

  void goOn() {
    if (isPaused && clock.millis() - pausedAt > 1_000) {
      pausedMillis += clock.millis() - pausedAt;
    }
    isPaused = false;
    List.copyOf(parts).forEach(RunningProcess::goOn);
    while (!waiting.isEmpty() && !isPaused && !hasEnded) {
      waiting.remove().run();
    }
  }

  void loseKafka(boolean next) {
    hasLostKafka = next;
    parts.forEach(part -> part.loseKafka(next));
  }

  void cutOff(boolean next) {
    isCutOff = next;
    parts.forEach(part -> part.cutOff(next));
  }
}
