package network.superblock.bench.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;

/** Measures the memory and the processor time of a devnet without users. It needs Linux. */
public final class IdleBenchmark implements Benchmark {
  private static final Duration WARM_UP = Duration.ofMinutes(4);
  private static final Duration MEASURED = Duration.ofMinutes(1);
  private static final double TARGET_PERCENT = 15;
  private static final double TARGET_MIB = 1.2 * 1024;

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    processorTime(fraction, results);
    memory(fraction, results);
  }

  private static void processorTime(RunFraction fraction, Results results) throws Exception {
    var options = List.of("-D" + DevnetHost.HOSTING + "=PROCESSES");
    try (var devnet = DevnetProcess.start(options, results::tell)) {
      Thread.sleep(fraction.of(WARM_UP));
      var before = devnet.processorMillis();
      Thread.sleep(fraction.of(MEASURED));
      var byKind = devnet.processorMillis();
      byKind.replaceAll((kind, millis) -> Math.max(0, millis - before.getOrDefault(kind, 0L)));
      results.tell("  processor ms: " + byKind);
      var used = byKind.values().stream().mapToLong(Long::longValue).sum();
      var percent = 100.0 * used / fraction.of(MEASURED).toMillis();
      results.add(
          Measurement.of("idle.processor", "idle devnet, all processes, of one core", percent, "%")
              .against(Target.atMost(TARGET_PERCENT)));
    }
  }

  private static void memory(RunFraction fraction, Results results) throws Exception {
    try (var devnet = DevnetProcess.startQuickly(results::tell)) {
      Thread.sleep(fraction.of(MEASURED));
      var used = mebibytes(devnet.handle());
      for (var process : family(devnet.postgres()).toList()) {
        used += mebibytes(process);
      }
      results.add(
          Measurement.of("idle.memory", "idle devnet in one JVM, with Postgres", used, "MiB")
              .against(Target.atMost(TARGET_MIB)));
    }
  }

  private static Stream<ProcessHandle> family(ProcessHandle parent) {
    return Stream.concat(Stream.of(parent), parent.descendants());
  }

  /** Returns the proportional set size, which divides shared pages among their processes. */
  private static double mebibytes(ProcessHandle process) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + process.pid() + "/smaps_rollup")).stream()
        .filter(line -> line.startsWith("Pss:"))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
        .sum();
  }
}
