package network.superblock.devnet.service;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import network.superblock.embedded.ServerProcess;
import network.superblock.service.failpoint.Failpoints;
import tools.jackson.databind.json.JsonMapper;

/** Runs a service from its executable jar, and restarts it unless it dies too often. */
public final class ServiceProcess implements ServiceHost.StartedService {
  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

  /** The JVM flags of a service process, tuned for fast startup and short GC pauses. */
  public static final List<String> FLAGS =
      List.of(
          "-XX:+UseG1GC",
          "-XX:TieredStopAtLevel=1",
          "-Xmx320m",
          "-XX:G1HeapRegionSize=4m",
          // Stop G1 from shrinking the heap so far that concurrent marking runs constantly.
          "-XX:MinHeapFreeRatio=70",
          "-XX:MaxHeapFreeRatio=80",
          // These JIT, GC and huge page settings lower an idle service's CPU usage.
          "-XX:CompileThresholdScaling=0.25",
          "-XX:ReservedCodeCacheSize=240m",
          "-XX:G1ConcRefinementThreads=0",
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UseTransparentHugePages",
          "-XX:+ExitOnOutOfMemoryError",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private static final int MAX_RESTARTS = 5;
  private static final Duration STABLE_AFTER = Duration.ofSeconds(15);

  private final ProcessBuilder builder = new ProcessBuilder(JAVA);
  private final String label;
  private final Path log;
  private final Path pidFile;
  private final Consumer<String> progress;
  private final Consumer<String> ended;
  private Process process;
  private int restarts;
  private boolean closed;

  /**
   * Starts the service in a child process.
   *
   * @param data the absolute path of the devnet's directory, for the log and the PID file
   * @param environment extra environment variables
   * @param ended called with the reason when the service will not be restarted again
   */
  public ServiceProcess(
      ServiceSpec service,
      Path data,
      boolean failpoints,
      Map<String, String> environment,
      Consumer<String> progress,
      Consumer<String> ended) {
    this.label = service.label();
    this.progress = progress;
    this.ended = ended;
    try {
      this.log = Files.createDirectories(data.resolve("logs")).resolve(label + ".log");
      this.pidFile = Files.createDirectories(data.resolve("processes")).resolve(label + ".pid");
      var command = builder.command();
      command.addAll(FLAGS);
      command.add("-Ddevnet.process=" + pidFile);
      if (failpoints) {
        var directory = Files.createDirectories(data.resolve("failpoints").resolve(label));
        command.add("-D" + Failpoints.TEST_ONLY + "=true");
        command.add("-D" + Failpoints.DIRECTORY + "=" + directory);
      }
      command.addAll(
          List.of("-jar", UnpackedJar.of(service.program(), service.checkout()).toString()));
      builder.environment().putAll(environment);
      // Pass the settings in the environment: they contain keys, and command lines are public.
      var settings = JsonMapper.shared().writeValueAsString(service.settings());
      builder.environment().put("SPRING_APPLICATION_JSON", settings);
      builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
      this.process = launch();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + service, e);
    }
  }

  /** Kills the processes that a killed devnet has left behind. */
  public static void killOrphans(Path data) {
    var directory = data.resolve("processes");
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (var files = Files.newDirectoryStream(directory, "*.pid")) {
      for (var file : files) {
        ServerProcess.find(file, directory).ifPresent(ServerProcess::kill);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + directory, e);
    }
  }

  private Process launch() throws IOException {
    var began = System.nanoTime();
    var started = builder.start();
    Files.writeString(pidFile, Long.toString(started.pid()));
    var _ = started.onExit().thenAccept(dead -> died(dead, System.nanoTime() - began));
    return started;
  }

  private synchronized void died(Process dead, long livedNanos) {
    if (closed) {
      return;
    }
    if (livedNanos > STABLE_AFTER.toNanos()) {
      restarts = 0;
    }
    var message = "%s ended with code %d, see %s".formatted(label, dead.exitValue(), log);
    if (restarts == MAX_RESTARTS) {
      ended.accept(message);
      return;
    }
    var pause = 1L << restarts++;
    progress.accept(message + "; the devnet restarts it in " + pause + " s");
    CompletableFuture.delayedExecutor(pause, SECONDS).execute(this::restart);
  }

  private synchronized void restart() {
    try {
      if (!closed) {
        process = launch();
      }
    } catch (IOException e) {
      ended.accept("%s cannot be started again: %s".formatted(label, e.getMessage()));
    }
  }

  @Override
  public void close() {
    new ServerProcess(stopRestarting()).stop("TERM");
  }

  private synchronized ProcessHandle stopRestarting() {
    closed = true;
    return process.toHandle();
  }
}
