package network.superblock.bench.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.bench.Benchmark;
import network.superblock.bench.Effort;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.embedded.postgres.EmbeddedPostgres;

/** Measures the memory and the processor time of a devnet without users. It needs Linux. */
public final class IdleBenchmark implements Benchmark {
  private static final Duration WARM_UP = Duration.ofMinutes(4);
  private static final Duration MEASURED = Duration.ofMinutes(1);
  private static final double TARGET_PERCENT = 15;
  private static final double TARGET_MIB = 1.2 * 1024;

  @Override
  public void run(Effort effort, Results results) throws Exception {
    processorTime(effort, results);
    memory(effort, results);
  }

  private static void processorTime(Effort effort, Results results) throws Exception {
    var options = List.of("-D" + DevnetHost.HOSTING + "=PROCESSES");
    try (var devnet = DevnetProcess.start(options, results::tell)) {
      Thread.sleep(effort.of(WARM_UP));
      var before = new HashMap<ProcessHandle, Long>();
      for (var process : processes(devnet)) before.put(process, millis(process));
      Thread.sleep(effort.of(MEASURED));
      var used = 0L;
      for (var process : processes(devnet))
        used += Math.max(0, millis(process) - before.getOrDefault(process, 0L));
      var percent = 100.0 * used / effort.of(MEASURED).toMillis();
      results.add(
          Measurement.of("idle.processor", "idle devnet, all processes, of one core", percent, "%")
              .against(Target.atMost(TARGET_PERCENT)));
    }
  }

  private static void memory(Effort effort, Results results) throws Exception {
    try (var devnet = DevnetProcess.start(List.of(), results::tell)) {
      Thread.sleep(effort.of(MEASURED));
      var used = mebibytes(devnet.handle());
      for (var process : family(postgres(devnet)).toList()) used += mebibytes(process);
      results.add(
          Measurement.of("idle.memory", "idle devnet in one JVM, with Postgres", used, "MiB")
              .against(Target.atMost(TARGET_MIB)));
    }
  }

  private static List<ProcessHandle> processes(DevnetProcess devnet) {
    return Stream.concat(family(devnet.handle()), family(postgres(devnet))).distinct().toList();
  }

  private static Stream<ProcessHandle> family(ProcessHandle parent) {
    return Stream.concat(Stream.of(parent), parent.descendants());
  }

  private static ProcessHandle postgres(DevnetProcess devnet) {
    return EmbeddedPostgres.processIn(devnet.data().resolve("postgres")).orElseThrow().handle();
  }

  private static long millis(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
  }

  /** Returns the proportional set size, which divides shared pages among their processes. */
  private static double mebibytes(ProcessHandle process) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + process.pid() + "/smaps_rollup")).stream()
        .filter(line -> line.startsWith("Pss:"))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
        .sum();
  }
}
