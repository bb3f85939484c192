package network.superblock.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a program that serves JSON-RPC on loopback, and restarts it when it dies. */
public class SupervisedProcess implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SupervisedProcess.class);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration PORT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BACKUP_INTERVAL = Duration.ofSeconds(6);
  private static final long FIRST_PAUSE_MILLIS = 50;
  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  private final String program;
  private final ServerCommand command;
  private final DataDirectory.LockedDirectory directory;
  private final Port port;
  private final BooleanSupplier probe;
  private volatile Optional<Process> process = Optional.empty();

  /**
   * Configures a supervised server process without starting it.
   *
   * @param directory for the log and the PID file; closed together with the process
   * @param probe returns true if the program responds
   */
  public SupervisedProcess(
      String program,
      ServerCommand command,
      DataDirectory.LockedDirectory directory,
      Port port,
      BooleanSupplier probe) {
    this.program = program;
    this.command = command;
    this.directory = directory;
    this.port = port;
    this.probe = probe;
  }

  /** Locks the directory, and stops any orphaned node that a killed JVM left running in it. */
  public static DataDirectory.LockedDirectory lock(DataDirectory data, String program) {
    var directory = data.lock("node");
    ServerProcess.find(directory.resolve(program + ".pid"), directory.root())
        .ifPresent(orphan -> orphan.stop("TERM"));
    return directory;
  }

  /** Starts the node if it is stopped, always on the same port, and waits until it responds. */
  public synchronized void start() {
    if (!directory.lock().isOpen()) {
      throw new IllegalStateException("the node is closed");
    }
    if (process.isPresent()) {
      return;
    }
    var started = launch();
    if (!Polling.until(START_TIMEOUT, () -> !started.isAlive() || responds())
        || !started.isAlive()) {
      var reason = started.isAlive() ? "it does not respond; try again" : "it ended by itself";
      kill();
      process = Optional.empty();
      throw new StartFailedException(
          "%s did not start on port %d: %s%n%s"
              .formatted(program, port.number(), reason, directory.tail(program + ".log")));
    }
    Thread.ofVirtual().name(program + "-" + port.number()).start(() -> supervise(started));
  }

  public boolean responds() {
    return probe.getAsBoolean();
  }

  public Port port() {
    return port;
  }

  public URI rpc() {
    return port.http();
  }

  /** Returns the node's current OS process. */
  public ProcessHandle handle() {
    return running().handle();
  }

  /** Sends SIGKILL. The node is restarted automatically, but may lose its latest blocks. */
  public synchronized void kill() {
    running().kill();
  }

  /** Sends SIGSTOP: connections succeed but get no response until {@link #resume}. */
  public void pause() {
    running().signal("STOP");
  }

  public void resume() {
    running().signal("CONT");
  }

  public void awaitResponse() {
    if (!Polling.until(START_TIMEOUT, this::responds)) {
      throw new IllegalStateException("the node at " + rpc() + " does not respond");
    }
  }

  /** Stops the supervised process, and does not restart it until {@link #start()} is called. */
  public synchronized void stop() {
    if (process.isEmpty()) {
      return;
    }
    running().stop(command.stopSignal());
    process = Optional.empty();
    Polling.until(PORT_TIMEOUT, port::isFree);
  }

  @Override
  public synchronized void close() {
    stop();
    directory.close();
  }

  private ServerProcess running() {
    return new ServerProcess(
        process.orElseThrow(() -> new IllegalStateException("the node is stopped")).toHandle());
  }

  private Process launch() {
    var output = Redirect.appendTo(directory.resolve(program + ".log").toFile());
    try {
      var builder = new ProcessBuilder(command.prepare());
      var started = builder.redirectErrorStream(true).redirectOutput(output).start();
      var _ =
          started
              .onExit()
              .thenRun(ProcessWatchdog.on(started.toHandle(), command.stopSignal())::close);
      Files.writeString(directory.resolve(program + ".pid"), Long.toString(started.pid()));
      process = Optional.of(started);
      return started;
    } catch (IOException e) {
      throw new StartFailedException("cannot run " + program + ": " + e.getMessage(), e);
    }
  }

  private void supervise(Process first) {
    var pause = FIRST_PAUSE_MILLIS;
    try {
      for (var watched = first; isCurrent(watched); watched = backUpOrRestart(watched)) {
        var died = watched.waitFor(BACKUP_INTERVAL);
        if (died) {
          TimeUnit.MILLISECONDS.sleep(pause);
        }
        pause = died ? Math.min(2 * pause, LONGEST_PAUSE_MILLIS) : FIRST_PAUSE_MILLIS;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isCurrent(Process watched) {
    return process.equals(Optional.of(watched));
  }

  /**
   * Backs up the node's state if its process is alive, and otherwise restarts it. Returns the
   * node's current process.
   */
  private synchronized Process backUpOrRestart(Process watched) {
    if (!isCurrent(watched)) {
      return watched;
    }
    try {
      if (!watched.isAlive()) {
        log.warn("{} at {} ended with status {}: restarting", program, rpc(), watched.exitValue());
        return launch();
      }
      command.backUp();
    } catch (UncheckedIOException | StartFailedException e) {
      log.warn("cannot back up or restart {} at {}", program, rpc(), e);
    }
    return watched;
  }
}
