package network.superblock.devnet.crash;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.embedded.junit.RunningService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the metrics of real services during an outage and lets promtool play the alert rules on
 * them. Each scrape stands for five seconds, so that the test need not wait as long as the rules
 * do.
 */
@ExtendWith(SharedCrashNetwork.class)
@Timeout(400)
class AlertsTest {

  private static final String SEQUENCER = "sequencer-" + CrashNetwork.A;

  private final CrashNetwork network;
  private final List<Map<String, String>> scrapes = new ArrayList<>();

  AlertsTest(CrashNetwork network) {
    this.network = network;
  }

  @Test
  @EachRow
  void deadServicesAndASilentL1RaiseAlerts(@TempDir Path directory) throws Exception {
    network.commitAnXt();
    scrape(20);
    var before = firing(List.of());

    var devnet = network.devnet();
    devnet.chains().l1().pause();
    network.signal("STOP", "slot-service-second");
    devnet.stop("slot-service");
    devnet.stop(SEQUENCER);
    try {
      new RunningService(requireNonNull(devnet.endpoints().sequencers().get(CrashNetwork.B)))
          .awaitAway("l1");
      scrape(20);
    } finally {
      devnet.chains().l1().resume();
      network.signal("CONT", "slot-service-second");
      devnet.restart("slot-service");
      devnet.restart(SEQUENCER);
    }
    var after =
        firing(
            List.of(
                "{alertname='NoLeader'}",
                "{alertname='L1Away'}",
                "{alertname='RollupStandsStill',replica='sequencer/" + CrashNetwork.A + "'}"));

    var rules = Path.of("../deploy/prometheus/rules.yml").toAbsolutePath().toString();
    var test =
        Map.of(
            "interval", "5s", "input_series", series(), "promql_expr_test", List.of(before, after));
    var file = directory.resolve("outage.json");
    JsonMapper.shared()
        .writeValue(
            file,
            Map.of(
                "rule_files", List.of(rules), "evaluation_interval", "5s", "tests", List.of(test)));
    var promtool = promtool(file);
    var output = promtool.inputReader().readAllAsString();
    assertThat(promtool.waitFor()).as(output).isZero();
  }

  private static Process promtool(Path file) {
    try {
      return new ProcessBuilder("promtool", "test", "rules", file.toString())
          .redirectErrorStream(true)
          .start();
    } catch (IOException _) {
      return abort("LEFT OUT: promtool is not on the PATH");
    }
  }

  /** Expects that exactly these alerts of an outage fire at the last scrape. */
  private Map<String, Object> firing(List<String> alerts) {
    return Map.of(
        "expr",
        "group by (alertname, replica) (ALERTS{alertstate='firing',alertname=~'NoLeader|L1Away|RollupStandsStill'})",
        "eval_time",
        5 * (scrapes.size() - 1) + "s",
        "exp_samples",
        alerts.stream().map(labels -> Map.of("labels", labels, "value", 1)).toList());
  }

  private void scrape(int times) {
    var services = new ArrayList<>(network.devnet().endpoints().sequencers().values());
    services.add(network.devnet().endpoints().slotService());
    services.add(network.secondReplica());
    var wanted = scrapes.size() + times;
    await()
        .pollInterval(Duration.ofMillis(500))
        .atMost(CrashNetwork.LIMIT)
        .until(() -> {
          var values = new HashMap<String, String>();
          for (var service : services)
            for (var line : metricsOf(service)) {
              var space = line.lastIndexOf(' ');
              values.put(line.substring(0, space), line.substring(space + 1));
            }
          scrapes.add(values);
          return scrapes.size() == wanted;
        });
  }

  private static List<String> metricsOf(URI service) throws InterruptedException {
    var request =
        HttpRequest.newBuilder(service.resolve("/actuator/prometheus"))
            .timeout(Duration.ofSeconds(1))
            .build();
    try (var http = HttpClient.newHttpClient()) {
      return http.send(request, BodyHandlers.ofString())
          .body()
          .lines()
          .filter(line -> line.startsWith("superblock_") && !line.contains("_bucket{"))
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  /** Prometheus marks a series as stale when a scrape lacks it. */
  private List<Map<String, String>> series() {
    return scrapes.stream()
        .flatMap(scrape -> scrape.keySet().stream())
        .distinct()
        .map(name -> {
          var values = scrapes.stream().map(scrape -> scrape.getOrDefault(name, "stale")).toList();
          return Map.of("series", name, "values", String.join(" ", values));
        })
        .toList();
  }
}
