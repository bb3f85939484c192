package network.superblock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The alert rules against histories of metrics, by Prometheus' own promtool. */
class RulesIT {

  private static final Path PROMETHEUS = Path.of("prometheus");
  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

  @Test
  @Tag("acceptance")
  void everyAlertFiresWhenItShouldAndNotOtherwise() throws IOException {
    var ended = Programs.run(PROMETHEUS, "promtool", "test", "rules", "rules.test.yml");
    assertThat(ended.code()).as(ended.output()).isZero();
  }

  @Test
  @Tag("acceptance")
  void prometheusTakesRulesAndConfiguration() throws IOException {
    var ended = Programs.run(PROMETHEUS, "promtool", "check", "config", "prometheus.yml");
    assertThat(ended.code()).as(ended.output()).isZero();
  }

  /**
   * With or without promtool: no alert without a history at which it fires, and one at which not.
   */
  @Test
  void everyAlertHasItsHistories() {
    var firing = new TreeSet<String>();
    var quiet = new TreeSet<String>();
    for (var test : YamlFile.read(PROMETHEUS.resolve("rules.test.yml")).path("tests")) {
      for (var check : test.path("alert_rule_test")) {
        (check.path("exp_alerts").isEmpty() ? quiet : firing)
            .add(check.path("alertname").asString(""));
      }
    }
    assertThat(firing).isEqualTo(alerts());
    assertThat(quiet).isEqualTo(alerts());
  }

  /** A hand-written history cannot show that a service reports a fault as the rule expects. */
  @Test
  void everyAlertFiresOnARecordedFaultInSomeTest() throws IOException {
    var proven = new TreeSet<String>();
    for (var module : MODULE.matcher(YamlFile.text(Path.of("../pom.xml"))).results().toList()) {
      proven.addAll(provenIn(Path.of("..", module.group(1), "src/test/java")));
    }
    assertThat(proven)
        .as("the alerts that a test expects to fire on RecordedMetrics")
        .containsExactlyInAnyOrderElementsOf(alerts());
  }

  @Test
  void onlyACallExpectsAnAlert() {
    var source =
        """
        class Example {
          /** RecordedMetrics.assertRaises("InJavadoc", service); */
          void test() {
            // metrics.expectFired("InComment");
            var unused = "{alertname='InString'}";
            metrics.expect("Silent");
            RecordedMetrics.assertRaises("Raised", service);
            metrics.expectFired("Fired");
            metrics.expectAmong(all, "{alertname='Firing',chain='" + chain + "'}");
          }
        }
        """;
    assertThat(ExpectedAlerts.in(source)).containsExactly("Raised", "Fired", "Firing");
  }

  private static List<String> provenIn(Path tests) throws IOException {
    if (!Files.isDirectory(tests)) {
      return List.of();
    }
    try (var files = Files.walk(tests)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .map(YamlFile::text)
          .filter(source -> source.contains("RecordedMetrics"))
          .flatMap(source -> ExpectedAlerts.in(source).stream())
          .toList();
    }
  }

  private static Set<String> alerts() {
    return YamlFile.read(Path.of("../helm/superblock/files/rules.yml"))
        .path("groups")
        .valueStream()
        .flatMap(group -> group.path("rules").valueStream())
        .map(alert -> alert.path("alert").asString(""))
        .collect(Collectors.toSet());
  }
}
