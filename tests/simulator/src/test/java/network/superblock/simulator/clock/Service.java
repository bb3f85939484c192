package network.superblock.simulator.clock;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** A program that an operator keeps running: it is started again after a crash. */
public final class Service {

  /** Before a program is started again that has ended by itself, in milliseconds. */
  private static final int PAUSE = 1_000;

  private final VirtualClock clock;
  private final Consumer<RunningProcess> program;
  private Optional<RunningProcess> process = Optional.empty();
  private boolean isRemoved;

  /**
   * A service that was not started yet.
   *
   * @param clock the machine's own
   * @param program starts in a new process
   */
  public Service(VirtualClock clock, Consumer<RunningProcess> program) {
    this.clock = clock;
    this.program = program;
  }

  /** The clock of the machine, which may be set wrong. */
  public VirtualClock clock() {
    return clock;
  }

  /** Starts it, unless it runs. */
  public void start() {
    if (process.isPresent() || isRemoved) {
      return;
    }
    var next = new RunningProcess(clock, this::startAgain);
    process = Optional.of(next);
    program.accept(next);
  }

  private void startAgain(RunningProcess exited) {
    if (process.filter(exited::equals).isPresent()) {
      crashFor(PAUSE);
    }
  }

  /** Does something in the process; false while the service is down. */
  public boolean run(Runnable action) {
    process.ifPresent(running -> running.run(action));
    return process.isPresent();
  }

  /** Ends the process at once. */
  public void crash() {
    process.ifPresent(RunningProcess::end);
    process = Optional.empty();
  }

  /** Runs the service for so many milliseconds, and then never again. */
  public void runFor(long millis) {
    start();
    clock.after(
        millis,
        () -> {
          isRemoved = true;
          crash();
        });
  }

  /** Ends the process at once, and starts another one after so many milliseconds. */
  public void crashFor(long millis) {
    crash();
    clock.after(millis, this::start);
  }

  /** Sends SIGTERM. When the process ends, asks how many milliseconds later the next one starts. */
  public void stopFor(LongSupplier downtime) {
    process.ifPresent(running -> running.shutDown(() -> crashFor(downtime.getAsLong())));
  }

  /** Starts another process while the old one goes on for so many milliseconds. */
  public void startSecondFor(long millis) {
    var old = process;
    process = Optional.empty();
    start();
    old.ifPresent(running -> clock.after(millis, running::end));
  }

  /** The process does nothing for so many milliseconds, and knows nothing of it. */
  public void pauseFor(long millis) {
    process.ifPresent(running -> {
      running.pause();
      clock.after(millis, running::goOn);
    });
  }

  /** The process goes on, but reaches nothing outside for so many milliseconds. */
  public void cutOffFor(long millis) {
    process.ifPresent(running -> {
      running.cutOff(true);
      clock.after(millis, () -> running.cutOff(false));
    });
  }

  /** The process reaches everything but Kafka for so many milliseconds. */
  public void loseKafkaFor(long millis) {
    process.ifPresent(running -> {
      running.loseKafka(true);
      clock.after(millis, () -> running.loseKafka(false));
    });
  }

  /** Whatever befell it is over: the service runs, reaches everything and has the right time. */
  public void recover() {
    clock.goAheadBy(0);
    start();
    process.ifPresent(running -> {
      running.cutOff(false);
      running.loseKafka(false);
      running.goOn();
    });
  }
}
