package network.superblock.bench.network;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.superblock.bench.report.CpuTime;

/**
 * Call counts and CPU time of a devnet's processes.
 *
 * @param time the period in which the work was done
 * @param counts by kind of work, such as {@code http} or {@code processor}, and then by process and
 *     method. CPU time is in milliseconds, and its process {@code users} is this JVM
 */
public record ServiceWork(Duration time, SortedMap<String, SortedMap<String, Double>> counts) {

  public static final String PROCESSOR = "processor";
  public static final String FALLBACKS = "fallbacks";
  public static final String LOW_GAS = "low-gas";

  /**
   * An HTTP exchange counts where it is served, or at its caller if no service of ours serves it.
   */
  private static final Map<String, String> KINDS =
      Map.of(
          "http_server_requests_seconds_count",
          "http",
          "superblock_rpc_calls_seconds_count",
          "http",
          "spring_data_repository_invocations_seconds_count",
          "repository",
          "superblock_queue_quote_rounds_total",
          "simulations",
          "superblock_sequencer_fallbacks_total",
          FALLBACKS,
          "superblock_sequencer_low_gas_blocks_total",
          LOW_GAS);

  private static final Pattern SAMPLE = Pattern.compile("(\\w+)(?:\\{(.*)})? (\\S+)");
  private static final Pattern NAMING_LABEL =
      Pattern.compile("\\b(?:method|node|repository|uri)=\"([^\"]*)\"");
  private static final Pattern NOT_COUNTED = Pattern.compile("uri=\"/actuator|node=\"sequencer");

  /** Reads the services' call counts and CPU time since the devnet started. */
  public static ServiceWork of(DevnetProcess devnet) throws IOException {
    var work = new ServiceWork(Duration.ofNanos(System.nanoTime()), new TreeMap<>());
    devnet.processorMillis().forEach((process, millis) -> work.add(PROCESSOR, process, millis));
    work.add(PROCESSOR, "users", CpuTime.millis());
    for (var service : devnet.services().entrySet()) {
      try (var page = service.getValue().resolve("/actuator/prometheus").toURL().openStream()) {
        new String(page.readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .forEach(line -> work.count(service.getKey(), line));
      }
    }
    return work;
  }

  private void count(String service, String line) {
    var sample = SAMPLE.matcher(line);
    if (sample.matches()
        && KINDS.containsKey(sample.group(1))
        && !NOT_COUNTED.matcher(line).find()) {
      var labels = NAMING_LABEL.matcher(line).results().map(it -> it.group(1)).toList();
      var name = (service + " " + String.join(".", labels.reversed())).strip();
      add(requireNonNull(KINDS.get(sample.group(1))), name, Double.parseDouble(sample.group(3)));
    }
  }

  private void add(String kind, String name, double count) {
    counts.computeIfAbsent(kind, _ -> new TreeMap<>()).merge(name, count, Double::sum);
  }

  /** Returns the services' call counts and CPU time since an earlier snapshot. */
  public ServiceWork since(ServiceWork earlier) {
    return minus(earlier, 1, time.minus(earlier.time));
  }

  /** Returns this work without the part that an idle network would have done in the same time. */
  public ServiceWork beyond(ServiceWork idle) {
    return minus(idle, time.toMillis() / (double) idle.time.toMillis(), time);
  }

  private ServiceWork minus(ServiceWork other, double factor, Duration period) {
    var rest = new ServiceWork(period, new TreeMap<>());
    counts.forEach((kind, parts) -> parts.forEach((name, count) -> rest.add(kind, name, count)));
    other.counts.forEach(
        (kind, parts) -> parts.forEach((name, count) -> rest.add(kind, name, -factor * count)));
    return rest;
  }
}
