package network.superblock.service.tracing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import network.superblock.messages.Topic;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.service.lifecycle.ServiceApplication;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.WebClient;

/** What a service with Spring Boot's OpenTelemetry sends to a collector. */
@Timeout(300)
class TracingTest {

  // These bytes are letters, so they can be seen in a protobuf message.
  private static final XtId XT = XtId.fromHex("0x" + "61".repeat(16) + "62".repeat(16));
  private static final XtCancellation RECORD = new XtCancellation(new Slot(7), XT);

  private final List<String> received = new CopyOnWriteArrayList<>();
  private HttpServer collector;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class App {}

  @BeforeEach
  void listen() throws IOException {
    collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/",
        exchange -> {
          try (exchange) {
            received.add(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
            exchange.sendResponseHeaders(200, -1);
          }
        });
    collector.start();
  }

  @AfterEach
  void stop() {
    collector.stop(0);
  }

  @Test
  void tracesNothingWithoutAnEndpoint() {
    try (var service = start(Map.of())) {
      assertThat(service.getBean(XtTracer.class).sending(Topic.XT, RECORD).spans()).isEmpty();
    }
  }

  @Test
  void sendsTheSpansOfXtsAndNothingElse() {
    var url = "http://127.0.0.1:" + collector.getAddress().getPort();
    var settings =
        Map.of(
            "management.opentelemetry.tracing.export.otlp.endpoint",
            url,
            "management.opentelemetry.logging.export.otlp.endpoint",
            url);
    try (var service = start(settings)) {
      var port = service.getEnvironment().getProperty("local.server.port");
      var client = service.getBean(WebClient.Builder.class).build();
      client
          .get()
          .uri("http://127.0.0.1:" + port + "/actuator/info")
          .retrieve()
          .toBodilessEntity()
          .block();

      service.getBean(XtTracer.class).admitted(XT, Instant.EPOCH);
      service.getBean(SdkTracerProvider.class).forceFlush().join(1, TimeUnit.MINUTES);

      assertThat(service.getBeanNamesForType(LogRecordExporter.class)).isEmpty();
    }
    var traceId = "a".repeat(16);
    assertThat(received)
        .singleElement()
        .asString()
        .contains("admit xt", traceId, "tracing-test", "service.namespace", "service.instance.id")
        .doesNotContain("http");
  }

  private static ConfigurableApplicationContext start(Map<String, String> more) {
    var settings = new HashMap<>(more);
    settings.put("server.port", "0");
    settings.put("spring.application.name", "tracing-test");
    settings.put("superblock.security.profile", "devnet");
    return ServiceApplication.start(App.class, "tracing-test", settings);
  }
}
