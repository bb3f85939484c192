package network.superblock.service.tracing;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.SdkTracerProviderBuilderCustomizer;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.SpanExporters;
import org.springframework.context.annotation.Bean;

/** Adds the tracing of xTs to Spring Boot's OpenTelemetry setup. */
@AutoConfiguration(before = OpenTelemetryTracingAutoConfiguration.class)
public class TracingAutoConfiguration {

  /** Creates the OpenTelemetry tracer for xTs; a no-op unless a trace collector is configured. */
  @Bean
  XtTracer xtTracer(
      ObjectProvider<OpenTelemetry> telemetry, SpanExporters exporters, InstantSource clock) {
    return exporters.list().isEmpty()
        ? XtTracer.off()
        : new XtTracer(telemetry.getObject().getTracer("network.superblock"), clock);
  }

  @Bean
  SdkTracerProviderBuilderCustomizer xtTraceIds() {
    return provider -> provider.setIdGenerator(new RootIds());
  }

  @Bean
  SpanExporters spanExporters(ObjectProvider<SpanExporter> exporters) {
    return SpanExporters.of(exporters.orderedStream().map(OutageLoggingExporter::new).toList());
  }
}
