package network.superblock.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;

/**
 * Stops a server when this JVM dies, even by SIGKILL, after which no shutdown hook runs.
 *
 * <p>A shell waits on a pipe that only this JVM holds open. It ignores the terminal's signals.
 */
public final class ProcessWatchdog implements AutoCloseable {

  // The watchdog script also sends SIGCONT, because a paused server cannot handle the stop signal.
  private static final String SCRIPT =
      """
      trap '' HUP INT TERM
      read -r released && exit
      kill -s "$1" "$2"
      kill -s CONT "$2"
      """;

  private final Process watcher;

  private ProcessWatchdog(Process watcher) {
    this.watcher = watcher;
  }

  /**
   * Starts a watchdog that stops the server if this JVM dies before closing the watchdog.
   *
   * @param signal the name of the signal that stops the server cleanly, such as {@code INT}
   */
  public static ProcessWatchdog on(ProcessHandle server, String signal) {
    var command = List.of("sh", "-c", SCRIPT, "watchdog", signal, Long.toString(server.pid()));
    try {
      return new ProcessWatchdog(
          new ProcessBuilder(command)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot watch process " + server.pid(), e);
    }
  }

  /** Stops the watchdog. Call it when the server exits, or it may later kill a reused PID. */
  @Override
  public void close() {
    try (var released = watcher.outputWriter()) {
      released.write("released\n");
    } catch (IOException e) {
      // The watchdog shell has already exited.
    }
  }
}
