package network.superblock.devnet.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import network.superblock.embedded.Patience;

/** The JVM that services' processes run on: the one that runs this. */
final class Jvm {

  /**
   * These flags make it start quickly. The serial collector would stop it long enough to delay a
   * block.
   */
  static final List<String> FLAGS =
      List.of(
          "-XX:+UseG1GC",
          "-XX:TieredStopAtLevel=1",
          "-Xmx192m",
          "-XX:+ExitOnOutOfMemoryError",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration PRACTICE = Duration.ofSeconds(20);

  private Jvm() {}

  static String program() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /**
   * Runs a process that ends by itself.
   *
   * @throws IOException with its last words, if it does not end well
   */
  static void runToTheEnd(ProcessBuilder builder, Path log) throws IOException {
    run(
        builder,
        log,
        process -> {
          awaitEnd(process);
          if (process.exitValue() != 0) throw endedWith(process, log);
        });
  }

  private static IOException endedWith(Process process, Path log) throws IOException {
    return new IOException(
        "ended with code %d: %s".formatted(process.exitValue(), Files.readString(log)));
  }

  /**
   * Runs a process until something is so, or it has had the time for it, and lets it stop.
   *
   * @throws IOException with its last words, if it ends by itself
   */
  static void runUntil(BooleanSupplier isSo, ProcessBuilder builder, Path log) throws IOException {
    run(
        builder,
        log,
        process -> {
          Patience.until(PRACTICE, () -> !process.isAlive() || isSo.getAsBoolean());
          if (!process.isAlive()) throw endedWith(process, log);
          process.destroy();
          awaitEnd(process);
        });
  }

  private interface Supervision {

    void watch(Process process) throws IOException, InterruptedException;
  }

  private static void run(ProcessBuilder builder, Path log, Supervision supervision)
      throws IOException {
    var process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      supervision.watch(process);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }

  private static void awaitEnd(Process process) throws IOException, InterruptedException {
    if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS))
      throw new IOException("the process still runs after %s: %s".formatted(LIMIT, process.info()));
  }
}
