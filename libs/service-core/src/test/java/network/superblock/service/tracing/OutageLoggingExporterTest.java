package network.superblock.service.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import network.superblock.embedded.Port;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class OutageLoggingExporterTest {

  @Test
  void saysOnceThatTheCollectorIsAwayAndOnceThatItIsBack(CapturedOutput output) throws Exception {
    var port = Port.findFree().number();
    var endpoint = "http://127.0.0.1:" + port + "/v1/traces";
    var exporter =
        OtlpHttpSpanExporter.builder().setEndpoint(endpoint).setRetryPolicy(null).build();
    try (var spans =
        SdkTracerProvider.builder()
            .addSpanProcessor(SimpleSpanProcessor.create(new OutageLoggingExporter(exporter)))
            .build()) {
      end(spans);
      end(spans);
      assertThat(output.getAll()).containsOnlyOnce("traces are lost").doesNotContain("Exception");

      var collector =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
      collector.createContext("/", exchange -> exchange.sendResponseHeaders(200, -1));
      collector.start();
      end(spans);
      collector.stop(0);
      assertThat(output.getAll()).containsOnlyOnce("the collector takes traces again");
    }
  }

  private static void end(SdkTracerProvider spans) {
    spans.get("test").spanBuilder("span").startSpan().end();
    spans.forceFlush().join(90, TimeUnit.SECONDS);
  }
}
