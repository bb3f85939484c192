package network.superblock.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the metrics of real services, and evaluates the alert rules on them with promtool. Each
 * scrape counts as five seconds, so tests need not wait in real time. Without promtool, the test is
 * skipped at its first check.
 */
public final class RecordedMetrics {
  public static final boolean HAS_PROMTOOL =
      Stream.of(System.getenv("PATH").split(":"))
          .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool")));

  /** Six minutes of scrapes, which exceeds the {@code for} duration of every alert rule. */
  private static final int SCRAPES_OF_A_LONG_FAULT = 72;

  private final List<URI> services;
  private final Duration timeout;
  private final List<Map<String, String>> scrapes = new ArrayList<>();
  private final List<Map<String, Object>> expectations = new ArrayList<>();

  /** A service that does not respond within the timeout has no series in that scrape. */
  public RecordedMetrics(List<URI> services, Duration timeout) {
    this.timeout = timeout;
    this.services = List.copyOf(services);
  }

  /** Asserts that a Prometheus alert would fire if the service's current metrics persisted. */
  public static void assertRaises(String alert, URI service) {
    var limit = Duration.ofMinutes(1);
    await()
        .atMost(limit)
        .untilAsserted(() -> {
          var metrics = new RecordedMetrics(List.of(service), limit);
          metrics.scrapeAndHold();
          metrics.expectFired(alert);
          metrics.verify();
        });
  }

  /** Asserts that the Prometheus alert fired at some time up to the last metrics scrape. */
  public void expectFired(String alert) {
    expectSamples(
        "group(last_over_time(ALERTS{alertstate='firing',alertname='%s'}[1h]))".formatted(alert),
        "{}");
  }

  /** Expects that, of the alerts whose names match, exactly these fire at the last scrape. */
  public void expect(String names, String... firing) {
    expectAmong("alertname=~'" + names + "'", firing);
  }

  /** Expects that exactly the given alerts fire among those selected by PromQL label matchers. */
  public void expectAmong(String matchers, String... firing) {
    expectSamples(
        "group by (alertname, replica, chain, dependency) (ALERTS{alertstate='firing',%s})"
            .formatted(matchers),
        firing);
  }

  private void expectSamples(String query, String... firing) {
    expectations.add(
        Map.of(
            "expr",
            query,
            "eval_time",
            5 * (scrapes.size() - 1) + "s",
            "exp_samples",
            Stream.of(firing).map(labels -> Map.of("labels", labels, "value", 1)).toList()));
  }

  /** Checks all expectations against the project's Prometheus alert rules. */
  public void verify() {
    assumeTrue(HAS_PROMTOOL, "promtool is not on the PATH; CONTRIBUTING.md says how to install it");
    var rules = rulesFile().toString();
    var test = Map.of("interval", "5s", "input_series", series(), "promql_expr_test", expectations);
    var tests =
        Map.of("rule_files", List.of(rules), "evaluation_interval", "5s", "tests", List.of(test));
    try {
      var file = Files.createTempFile(Path.of("target"), "outage", ".json");
      JsonMapper.shared().writeValue(file, tests);
      var promtool =
          new ProcessBuilder("promtool", "test", "rules", file.toString())
              .redirectErrorStream(true)
              .start();
      var output = promtool.inputReader().readAllAsString();
      assertThat(promtool.onExit().join().exitValue()).as("%s", output).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void scrape(int times) {
    var wanted = scrapes.size() + times;
    await()
        .pollInterval(Duration.ofMillis(500))
        .atMost(Duration.ofMinutes(3))
        .until(() -> {
          scrapeNow();
          return scrapes.size() == wanted;
        });
  }

  /**
   * Scrapes the services' metrics once, and records them as unchanged for long enough that any
   * Prometheus alert on them would fire.
   */
  public void scrapeAndHold() {
    scrapeNow();
    scrapes.addAll(Collections.nCopies(SCRAPES_OF_A_LONG_FAULT - 1, scrapes.getLast()));
  }

  /**
   * Scrapes the services' metrics once without waiting, for tests that advance the clock manually.
   */
  public void scrapeNow() {
    var values = new HashMap<String, String>();
    for (var service : services) {
      for (var line : metricsOf(service)) {
        var space = line.lastIndexOf(' ');
        values.put(line.substring(0, space), line.substring(space + 1));
      }
    }
    scrapes.add(values);
  }

  private List<String> metricsOf(URI service) {
    try {
      return new RawHttp(service)
          .withTimeout(timeout)
          .get("/actuator/prometheus")
          .text()
          .lines()
          .filter(line ->
              (line.startsWith("superblock_") || line.startsWith("p2p_"))
                  && !line.contains("_bucket{"))
          .toList();
    } catch (UncheckedIOException _) {
      return List.of();
    }
  }

  /** Builds promtool's input series. Missing samples are marked stale, as in Prometheus. */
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

  /** Finds the alert rules file by searching upwards from the module's directory. */
  private static Path rulesFile() {
    return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
        .map(folder -> folder.resolve("helm/superblock/files/rules.yml"))
        .filter(Files::exists)
        .findFirst()
        .orElseThrow();
  }
}
