package network.superblock.bench.rollups;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.superblock.bench.network.LocalInclusion;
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

  /** Reports what the load of xTs has cost the rollups' own users. */
  void addLocalUsers(LocalInclusion swaps, ServiceWork work, Duration blockTime) {
    results.add(
        measurement(
                "local.timely", "local swaps mined within two blocks", swaps.percentTimely(), "%")
            .against(Target.atLeast(99)));
    results.add(
        measurement(
                "local.gap",
                "most blocks in a row without one",
                (double) swaps.longestGap(),
                "blocks")
            .against(Target.atMost(1)));
    add(
        "local.wait",
        "a local swap's mean wait for its block",
        (double) swaps.meanWait().toMillis(),
        "ms");
    var fallbacks = work.counts().get(ServiceWork.FALLBACKS);
    if (fallbacks != null) {
      var blocks = fallbacks.size() * Duration.between(run.begin(), run.end()).dividedBy(blockTime);
      results.add(
          measurement(
                  "fallbacks",
                  "fallbacks, of " + blocks + " blocks",
                  100 * sum(fallbacks) / blocks,
                  "%")
              .against(Target.atMost(2)));
      var lowGas = work.counts().getOrDefault(ServiceWork.LOW_GAS, new TreeMap<>());
      add("low-gas", "blocks with a mempool section that was cut down", sum(lowGas), "blocks");
    }
  }

  /** Reports the HTTP exchanges, SQL statements and CPU time per committed swap. */
  void addWork(ServiceWork work) {
    // Add 1 for the probe swap that checked the network's recovery after the load test.
    addWork(name, "for each swap", work, run.committed().size() + 1.0, results);
  }

  /** Reports each kind of work, divided by {@code divisor}, and prints its largest parts. */
  static void addWork(String name, String per, ServiceWork work, double divisor, Results results) {
    work.counts()
        .forEach((kind, parts) -> {
          if (Set.of(ServiceWork.PROCESSOR, "http", "repository", "simulations").contains(kind)) {
            var unit = kind.equals(ServiceWork.PROCESSOR) ? "ms" : "calls";
            var what = "%s: %s %s".formatted(name, kind, per);
            results.add(Measurement.of(name + "." + kind, what, sum(parts) / divisor, unit));
            results.reportProgress(
                parts.entrySet().stream()
                    .filter(it -> it.getValue() / divisor >= 0.05)
                    .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                    .map(it -> "%s %.2f".formatted(it.getKey(), it.getValue() / divisor))
                    .collect(Collectors.joining(", ", "    ", "")));
          }
        });
  }

  private static double sum(Map<String, Double> parts) {
    return parts.values().stream().mapToDouble(it -> it).sum();
  }

  private void add(String id, String what, double value, String unit) {
    results.add(measurement(id, what, value, unit));
  }

  /** Creates a measurement whose id starts with the benchmark's name, without recording it. */
  public Measurement measurement(String id, String what, double value, String unit) {
    return Measurement.of(name + "." + id, name + ": " + what, value, unit);
  }
}
