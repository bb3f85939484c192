package network.superblock.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Sends signals to a process that need not be a child of this JVM. */
public record ServerProcess(ProcessHandle handle) {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * Finds the process whose ID is on the first line of a file.
   *
   * @param directory must appear on its command line, because the system reuses IDs
   */
  public static Optional<ServerProcess> find(Path pidFile, Path directory) {
    try {
      return Files.readString(pidFile)
          .lines()
          .findFirst()
          .filter(line -> line.matches("\\d{1,18}"))
          .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)))
          .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()))
          .map(ServerProcess::new);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + pidFile, e);
    }
  }

  /** Stops the process with the given signal, even if it is paused. Kills it after 20 s. */
  public void stop(String signal) {
    if (!handle.isAlive()) {
      return;
    }
    signal("CONT");
    signal(signal);
    awaitEnd();
  }

  /** Waits until the process has ended. Kills it after 20 s. */
  public void awaitEnd() {
    if (!Polling.until(TIMEOUT, this::isGone)) {
      kill();
    }
  }

  public void kill() {
    handle.destroyForcibly();
    Polling.until(TIMEOUT, this::isGone);
  }

  /** Sends a signal such as {@code STOP}. */
  public void signal(String name) {
    try {
      new ProcessBuilder("sh", "-c", "kill -s " + name + " " + handle.pid())
          .start()
          .onExit()
          .join();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot signal process " + handle.pid(), e);
    }
  }

  // isAlive() is true for a zombie process, so detect one by its missing command line.
  private boolean isGone() {
    return !handle.isAlive() || handle.info().arguments().isEmpty();
  }
}
