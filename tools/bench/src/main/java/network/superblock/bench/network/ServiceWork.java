package network.superblock.bench.network;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.superblock.bench.report.CpuTime;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.contracts.node.NodeClient;
import tools.jackson.databind.JsonNode;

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
  public static final String PLANS = "plans";
  public static final String PLAN_SECONDS = "plan-seconds";
  public static final String INSTANCES = "instances";
  public static final String INSTANCE_SECONDS = "instance-seconds";

  /** The gas that each rollup's blocks have used, as a multiple of its block gas limit. */
  public static final String FULL_BLOCKS = "full-blocks";

  /** The most blocks that one call of {@code eth_feeHistory} covers. */
  private static final int FEE_HISTORY = 1_024;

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
          LOW_GAS,
          "superblock_queue_plans_seconds_count",
          PLANS,
          "superblock_queue_plans_seconds_sum",
          PLAN_SECONDS,
          "superblock_scp_duration_seconds_count",
          INSTANCES,
          "superblock_scp_duration_seconds_sum",
          INSTANCE_SECONDS);

  private static final Pattern SAMPLE = Pattern.compile("(\\w+)(?:\\{(.*)})? (\\S+)");

  /** An instance's outcome is in lower case, unlike that of an HTTP request. */
  private static final Pattern NAMING_LABEL =
      Pattern.compile("\\b(?:method|node|repository|uri|outcome(?==\"[a-z]))=\"([^\"]*)\"");

  private static final Pattern NOT_COUNTED = Pattern.compile("uri=\"/actuator|node=\"sequencer");

  /** Reads the services' call counts and CPU time since the devnet started. */
  public static ServiceWork of(DevnetProcess devnet) throws IOException {
    var work = new ServiceWork(Duration.ofNanos(System.nanoTime()), new TreeMap<>());
    devnet.processorMillis().forEach((process, millis) -> work.add(PROCESSOR, process, millis));
    work.add(PROCESSOR, "users", CpuTime.millis());
    devnet.nodes().forEach((chain, node) -> work.add(FULL_BLOCKS, chain.toString(), gasOf(node)));
    for (var service : devnet.services().entrySet()) {
      try (var page = service.getValue().resolve("/actuator/prometheus").toURL().openStream()) {
        new String(page.readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .forEach(line -> work.count(service.getKey(), line));
      }
    }
    return work;
  }

  private static double gasOf(URI url) {
    var node = new NodeClient(url);
    var blocks = 0.0;
    for (var last = node.height(); last >= 0; last -= FEE_HISTORY) {
      var history = node.call("eth_feeHistory", Hex.of(FEE_HISTORY), Hex.of(last), List.of());
      blocks += history.path("gasUsedRatio").valueStream().mapToDouble(JsonNode::asDouble).sum();
    }
    return blocks;
  }

  /** Returns one kind of work, by process and method. */
  public Map<String, Double> parts(String kind) {
    return counts.getOrDefault(kind, new TreeMap<>());
  }

  /** Sums those parts of one kind of work whose names end like this. */
  public double total(String kind, String ending) {
    return parts(kind).entrySet().stream()
        .filter(it -> it.getKey().endsWith(ending))
        .mapToDouble(Map.Entry::getValue)
        .sum();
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
