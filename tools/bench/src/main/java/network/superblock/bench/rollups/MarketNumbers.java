package network.superblock.bench.rollups;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import network.superblock.bench.network.MarketRun;
import network.superblock.bench.network.ServiceWork;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;

/**
 * Converts the outcome of one swap load test into benchmark measurements.
 *
 * @param name the prefix of the measurement ids, such as {@code market.keys.4}
 */
public record MarketNumbers(String name, MarketRun run, Results results) {

  /** Reports a swap benchmark's throughput, latency, failures and recovery time. */
  public void addSwaps() {
    var trades = run.trades();
    add("commits", "commits", run.commitsPerSecond(), "/s");
    add("timely", "arrivals that commit within three blocks", run.percentTimely(), "%");
    if (!run.committed().isEmpty()) {
      add("p50", "arrival -> COMMITTED, p50", run.times().median(), "ms");
      add("p99", "arrival -> COMMITTED, p99", run.times().percentile(99), "ms");
    }
    add(
        "lost",
        "arrivals without a commit, of " + trades.size(),
        trades.size() - run.committed().size(),
        "swaps");
    var expired =
        trades.stream()
            .flatMap(it -> it.setbacks().stream())
            .filter(it -> it.startsWith("EXPIRED"))
            .count();
    results.add(
        measurement("expired", "accepted xTs that expired", (double) expired, "xTs")
            .against(Target.atMost(0)));
    addRefusals();
    results.add(
        measurement("recovery", "back to normal after", (double) run.recovery().toMillis(), "ms")
            .against(Target.atMost(10_000)));
    results.reportProgress("    setbacks: " + run.setbacks());
  }

  private void addRefusals() {
    var waits =
        run.trades().stream()
            .flatMap(
                it -> it.firstRejectedAt().map(at -> Duration.between(it.sentAt(), at)).stream())
            .toList();
    if (waits.isEmpty()) {
      return;
    }
    var times = new Latencies();
    waits.forEach(wait -> times.add(wait.toNanos()));
    var what = "arrival -> first refusal of %d users, ".formatted(waits.size());
    results.add(
        measurement("refusal.p50", what + "p50", times.median(), "ms")
            .against(Target.atMost(1_000)));
    add("refusal.p99", what + "p99", times.percentile(99), "ms");
  }

  /**
   * Reports the database calls, JSON-RPC calls and CPU time per committed swap, including the
   * network's idle work.
   */
  void addWork(ServiceWork work) {
    work.calls().forEach((kind, counts) -> addForEachSwap(kind, counts, "calls"));
    addForEachSwap("processor", work.processorMillis(), "ms");
  }

  private void addForEachSwap(String id, Map<String, Long> parts, String unit) {
    // Add 1 for the probe swap that checked the network's recovery after the load test.
    var swaps = run.committed().size() + 1.0;
    add(id, id + " for each swap", parts.values().stream().mapToLong(it -> it).sum() / swaps, unit);
    results.reportProgress(
        parts.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .map(it -> "%s %.2f".formatted(it.getKey(), it.getValue() / swaps))
            .collect(Collectors.joining(", ", "    ", "")));
  }

  private void add(String id, String what, double value, String unit) {
    results.add(measurement(id, what, value, unit));
  }

  /** Creates a measurement whose id starts with the benchmark's name, without recording it. */
  public Measurement measurement(String id, String what, double value, String unit) {
    return Measurement.of(name + "." + id, name + ": " + what, value, unit);
  }
}
