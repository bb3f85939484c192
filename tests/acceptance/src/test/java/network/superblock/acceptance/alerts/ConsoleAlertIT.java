package network.superblock.acceptance.alerts;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.console.ConsoleApplication;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.testkit.RecordedMetrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plays the alert rules on the metrics of a real console, before and after it stops. */
@Timeout(300)
@Tag("nightly")
class ConsoleAlertIT {

  private static final String ABOUT_CONSOLE = "service='console'";

  @Test
  void aDeadConsoleRaisesAnAlert() {
    assumeTrue(RecordedMetrics.HAS_PROMTOOL, "promtool is missing: apt install prometheus");
    var settings = new HashMap<>(Map.of("server.port", "0"));
    for (var service : List.of("slot", "xt-queue", "block-store", "superblock")) {
      settings.put("console." + service + "-service", "http://127.0.0.1:1");
    }
    RecordedMetrics metrics;
    try (var console =
        ServiceApplication.start(ConsoleApplication.class, ConsoleApplication.NAME, settings)) {
      var port = console.getEnvironment().getProperty("local.server.port");
      metrics =
          new RecordedMetrics(
              List.of(URI.create("http://127.0.0.1:" + port)), Duration.ofMinutes(1));
      metrics.scrape(14);
      metrics.expectAmong(ABOUT_CONSOLE);
    }
    metrics.scrape(14);
    metrics.expectAmong(ABOUT_CONSOLE, "{alertname='ServiceDown'}");
    metrics.verify();
  }
}
