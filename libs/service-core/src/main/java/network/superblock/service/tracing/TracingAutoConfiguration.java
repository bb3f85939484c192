package network.superblock.service.tracing;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Exports spans by OTLP over HTTP if a collector is configured. */
@AutoConfiguration
@EnableConfigurationProperties(TracingProperties.class)
public class TracingAutoConfiguration {

  @Bean
  XtTracer xtTracer(
      TracingProperties tracing,
      InstantSource clock,
      @Value("${spring.application.name:service}") String service,
      @Value("${superblock.identity.sender:none}") String sender) {
    var endpoint = tracing.endpoint();
    if (endpoint == null) {
      return XtTracer.off();
    }
    var resource =
        Attributes.builder()
            .put("service.name", service)
            .put("service.namespace", "superblock")
            .put("service.instance.id", sender)
            .build();
    var spans =
        SdkTracerProvider.builder()
            .setResource(Resource.getDefault().merge(Resource.create(resource)))
            .setIdGenerator(new RootIds())
            // Only the trace id counts, so every service picks the same xTs.
            .setSampler(Sampler.traceIdRatioBased(tracing.sampleRatio()))
            .addSpanProcessor(batches(endpoint))
            .build();
    return new XtTracer(spans, clock);
  }

  /** The queue is bounded: it drops the spans that the collector does not take in time. */
  private static BatchSpanProcessor batches(URI endpoint) {
    var exporter = OtlpHttpSpanExporter.builder().setEndpoint(endpoint.toString()).build();
    return BatchSpanProcessor.builder(new OutageLoggingExporter(exporter, endpoint.toString()))
        .setScheduleDelay(Duration.ofSeconds(1))
        .build();
  }
}
