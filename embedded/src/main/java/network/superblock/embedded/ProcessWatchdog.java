package network.superblock.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;

/**
 * Ends a server when this JVM is gone, however it went: no shutdown hook runs after SIGKILL.
 *
 * <p>A shell waits for the end of a pipe that this JVM alone holds open, which the kernel closes
 * with the JVM. The shell ignores the terminal's signals.
 */
public final class ProcessWatchdog implements AutoCloseable {

  // A paused server handles the signal only after CONT.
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
   * Watches over a server until it is let go.
   *
   * @param signal the name of the signal by which the server ends in good order, such as {@code
   *     INT}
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

  /** Stops watching. Call it when the server has ended, because the system reuses its ID. */
  @Override
  public void close() {
    try (var released = watcher.outputWriter()) {
      released.write("released\n");
    } catch (IOException e) {
      // The shell has already ended.
    }
  }
}
