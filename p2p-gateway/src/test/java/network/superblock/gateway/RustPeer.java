package network.superblock.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/** A process of the program in src/test/rust. Its main.rs has the commands and the events. */
final class RustPeer implements AutoCloseable {

  private static final int LEAST_MINOR_VERSION = 100;
  private static final Path TARGET =
      Path.of(System.getenv().getOrDefault("CARGO_TARGET_DIR", "target/rust-peer"));

  private final Process process;
  private final PrintWriter commands;
  private final Thread reader;
  private final List<String> events = new CopyOnWriteArrayList<>();

  /** {@code streams} is {@code V1} or {@code V1Lazy}: how the peer negotiates its streams. */
  RustPeer(String streams) throws IOException {
    var program = TARGET.resolve("debug/rust-peer").toString();
    this.process =
        new ProcessBuilder(program, GatewaySettings.CHAIN.toString(), streams)
            .redirectErrorStream(true)
            .start();
    this.commands = new PrintWriter(process.outputWriter(), true);
    this.reader =
        Thread.ofVirtual().start(() -> process.inputReader().lines().forEach(events::add));
  }

  /** Builds the program, or skips the test if no Cargo can. */
  static void build() throws IOException, InterruptedException {
    assumeTrue(
        hasCargo(), "`cargo --version` must work and say 1.100 or newer: see tests/README.md");
    var log = Files.createDirectories(Path.of("target")).resolve("cargo.log");
    var cargo =
        new ProcessBuilder(
                "cargo",
                "build",
                "--manifest-path=src/test/rust/Cargo.toml",
                "--target-dir=" + TARGET)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(cargo.waitFor()).as("cargo build: %s", Files.readString(log)).isZero();
    } finally {
      cargo.destroy();
    }
  }

  void run(String command) {
    commands.println(command);
  }

  /** Waits for an event that begins with these words, and returns its other words. */
  String awaitEvent(String start) {
    return awaitEvents(1, start).getFirst();
  }

  List<String> awaitEvents(int count, String start) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(60))
        .failFast(() -> assertThat(reader.isAlive()).as("the peer runs: %s", events).isTrue())
        .untilAsserted(() ->
            assertThat(events(start))
                .as("'%s' among %s", start, events)
                .hasSizeGreaterThanOrEqualTo(count));
    return events(start);
  }

  /** Returns the other words of each event so far that begins with these words. */
  List<String> events(String start) {
    return events.stream()
        .filter(event -> (event + " ").startsWith(start + " "))
        .map(event -> event.substring(start.length()).strip())
        .toList();
  }

  @Override
  public void close() {
    commands.close();
    process.onExit().join();
  }

  /** The cargo of rustup is there, but fails, if it finds no toolchain. */
  private static boolean hasCargo() {
    try (var output = new ProcessBuilder("cargo", "--version").start().inputReader()) {
      var version = Pattern.compile("cargo 1\\.(\\d+)").matcher(output.readAllAsString());
      return version.find() && Integer.parseInt(version.group(1)) >= LEAST_MINOR_VERSION;
    } catch (IOException _) {
      return false;
    }
  }
}
