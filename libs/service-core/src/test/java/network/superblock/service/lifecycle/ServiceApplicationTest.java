package network.superblock.service.lifecycle;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

class ServiceApplicationTest {

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class App {}

  /** The gauges refer to all parts of a service, and one JVM may run many networks in a row. */
  @Test
  void nothingKeepsTheMetersOfAServiceThatHasStoppedBesideOthers() {
    var meters = metersOfAStoppedService();
    // Swagger's static converters keep the newest service.
    var _ = metersOfAStoppedService();

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          System.gc();
          return meters.refersTo(null);
        });
  }

  private static WeakReference<MeterRegistry> metersOfAStoppedService() {
    var settings = Map.of("server.port", "0", "superblock.security.profile", "devnet");
    try (var context = ServiceApplication.start(App.class, "stopped", settings)) {
      return new WeakReference<>(context.getBean(MeterRegistry.class));
    }
  }
}
