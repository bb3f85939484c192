package network.superblock.simulator.clock;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** One run of a process, from its start to its end. What it has in memory ends with it. */
public final class RunningProcess {

  private final VirtualClock clock;
  private final Consumer<RunningProcess> exited;
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private boolean isPaused;
  private boolean isCutOff;
  private boolean hasEnded;

  RunningProcess(VirtualClock clock, Consumer<RunningProcess> exited) {
    this.clock = clock;
    this.exited = exited;
  }

  /** What the process's own clock shows. */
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

  /** Does something when the process's own clock shows {@code instant}, at once if it is past. */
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

  /** The program can't go on. */
  public void exit() {
    end();
    exited.accept(this);
  }

  void end() {
    hasEnded = true;
    waiting.clear();
  }

  void pause() {
    isPaused = true;
  }

  void goOn() {
    isPaused = false;
    while (!waiting.isEmpty() && !isPaused && !hasEnded) {
      waiting.remove().run();
    }
  }

  void cutOff(boolean next) {
    isCutOff = next;
  }
}
