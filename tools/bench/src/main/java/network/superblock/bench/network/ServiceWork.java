package network.superblock.bench.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.superblock.bench.report.CpuTime;

/**
 * Call counts and CPU time of a devnet's processes.
 *
 * @param calls counts by service and call type, such as {@code xtQueue.repository} or {@code
 *     xtQueue.rpc}, then by method
 * @param processorMillis CPU time by kind of process; {@code users} is this JVM
 */
public record ServiceWork(
    SortedMap<String, SortedMap<String, Long>> calls, SortedMap<String, Long> processorMillis) {

  private static final Map<String, String> METERS =
      Map.of(
          "spring_data_repository_invocations_seconds_count",
          "repository",
          "superblock_rpc_calls_seconds_count",
          "rpc");
  private static final Pattern SAMPLE = Pattern.compile("(\\w+_count)\\{(.*)} (\\S+)");
  private static final Pattern NAMING_LABEL =
      Pattern.compile("\\b(?:method|node|repository)=\"([^\"]*)\"");

  /** Reads the services' call counts and CPU time since the devnet started. */
  public static ServiceWork of(DevnetProcess devnet) throws IOException {
    var work = new ServiceWork(new TreeMap<>(), devnet.processorMillis());
    work.processorMillis.put("users", (long) CpuTime.millis());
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
    if (sample.matches() && METERS.containsKey(sample.group(1))) {
      var labels = NAMING_LABEL.matcher(sample.group(2)).results().map(it -> it.group(1)).toList();
      calls
          .computeIfAbsent(service + "." + METERS.get(sample.group(1)), _ -> new TreeMap<>())
          .merge(
              String.join(".", labels.reversed()),
              (long) Double.parseDouble(sample.group(3)),
              Long::sum);
    }
  }

  /** Returns the services' call counts and CPU time since an earlier snapshot. */
  public ServiceWork since(ServiceWork earlier) {
    var added = new TreeMap<String, SortedMap<String, Long>>();
    calls.forEach((kind, counts) ->
        added.put(kind, growth(earlier.calls.getOrDefault(kind, new TreeMap<>()), counts)));
    return new ServiceWork(added, growth(earlier.processorMillis, processorMillis));
  }

  private static SortedMap<String, Long> growth(Map<String, Long> before, Map<String, Long> after) {
    var growth = new TreeMap<>(after);
    growth.replaceAll((name, count) -> count - before.getOrDefault(name, 0L));
    growth.values().removeIf(count -> count <= 0);
    return growth;
  }
}
