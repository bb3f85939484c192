package network.superblock.acceptance;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/** What running services tell of themselves: to Prometheus, against the handbook's tables. */
@Timeout(240)
@WholeNetwork
class MetricsTest {

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(superblock_[a-z0-9_]+)` \\| [a-z]+ \\|([^|]*)\\|");
  private static final Pattern SAMPLE =
      Pattern.compile("(?m)^(superblock_[a-z0-9_]+)(?:\\{([^}]*)})? ");
  private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"");
  private static final Set<String> OF_ALL = Set.of("service", "replica", "le");

  private final TestDevnet network;

  MetricsTest(TestDevnet network) {
    this.network = network;
  }

  @Test
  void everyMetricIsDescribedWithItsLabels() throws IOException {
    var described = described();
    // By then every service has done its part of it.
    var xt = network.send(Demo.PINGPONG, Accounts.user(0));
    assertThat(xt.end().get("status").asString()).isEqualTo("FINALIZED");
    await()
        .atMost(TestDevnet.LIMIT)
        .until(() -> exported().containsKey("superblock_l1_finality_lag_seconds"));
    var exported = exported();
    assertThat(exported).hasSizeGreaterThan(40);
    assertThat(described).containsAllEntriesOf(exported);
  }

  @Test
  void healthSaysWhetherTheNetworkGetsOn() {
    var at = network.devnet().endpoints();
    await()
        .atMost(TestDevnet.LIMIT)
        .untilAsserted(() -> {
          assertThat(progressOf(at.slotService(), "slots")).isEqualTo("UP");
          assertThat(progressOf(at.slotService(), "rollups")).isEqualTo("UP");
          assertThat(progressOf(at.superblockService(), "l1Submission")).isEqualTo("UP");
        });
  }

  private static String progressOf(URI service, String part) {
    var health = JsonMapper.shared().readTree(get(service.resolve("/actuator/health/progress")));
    return health.path("components").path(part).path("status").asString("missing");
  }

  private static Map<String, Set<String>> described() throws IOException {
    var rows = new TreeMap<String, Set<String>>();
    ROW.matcher(Files.readString(Path.of("../../docs/operators/metrics.md")))
        .results()
        .forEach(row -> {
          var labels = row.group(2).replace("`", "").strip();
          rows.put(row.group(1), labels.isEmpty() ? Set.of() : Set.of(labels.split(" ")));
        });
    return rows;
  }

  private Map<String, Set<String>> exported() {
    var at = network.devnet().endpoints();
    var services = new ArrayList<>(at.sequencers().values());
    services.addAll(
        List.of(
            at.slotService(), at.xtQueueService(), at.blockStoreService(), at.superblockService()));
    var metrics = new TreeMap<String, Set<String>>();
    for (var service : services) {
      SAMPLE
          .matcher(get(service.resolve("/actuator/prometheus")))
          .results()
          .forEach(sample -> {
            var name = sample.group(1).replaceFirst("_(total|count|sum|max|bucket)$", "");
            var labels = LABEL.matcher(sample.group(2) == null ? "" : sample.group(2)).results();
            metrics
                .computeIfAbsent(name, _ -> new TreeSet<>())
                .addAll(
                    labels
                        .map(label -> label.group(1))
                        .filter(label -> !OF_ALL.contains(label))
                        .collect(toSet()));
          });
    }
    return metrics;
  }

  private static String get(URI uri) {
    var request = HttpRequest.newBuilder(uri).build();
    try (var http = HttpClient.newHttpClient()) {
      return http.send(request, BodyHandlers.ofString()).body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
