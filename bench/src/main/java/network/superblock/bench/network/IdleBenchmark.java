package network.superblock.bench.network;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.superblock.bench.Benchmark;
import network.superblock.bench.Effort;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;

/** Measures the processor time of a devnet without users, with each service in its own process. */
public final class IdleBenchmark implements Benchmark {

  private static final Duration WARM_UP = Duration.ofMinutes(4);
  private static final Duration MEASURED = Duration.ofMinutes(1);
  private static final double TARGET_PERCENT = 15;

  @Override
  public void run(Effort effort, Results results) throws Exception {
    try (var devnet =
        DevnetProcess.start(List.of("-D" + DevnetHost.HOSTING + "=PROCESSES"), results::tell)) {
      results.tell("  idle for " + effort.of(WARM_UP.plus(MEASURED)).toSeconds() + " s");
      Thread.sleep(effort.of(WARM_UP));
      var before = millis(devnet);
      Thread.sleep(effort.of(MEASURED));
      var used =
          millis(devnet).entrySet().stream()
              .mapToLong(
                  each -> Math.max(0, each.getValue() - before.getOrDefault(each.getKey(), 0L)))
              .sum();
      results.add(
          Measurement.of(
                  "idle.processor",
                  "idle devnet: services, Kafka, Postgres and clients, of one core",
                  100.0 * used / effort.of(MEASURED).toMillis(),
                  "%")
              .against(Target.atMost(TARGET_PERCENT)));
    }
  }

  private static Map<Long, Long> millis(DevnetProcess devnet) {
    var postgres = ProcessHandle.of(ResidentMemory.postmaster(devnet.data())).orElseThrow();
    return Stream.of(devnet.handle(), postgres)
        .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
        .distinct()
        .collect(
            Collectors.toMap(
                ProcessHandle::pid,
                process -> process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis()));
  }
}
