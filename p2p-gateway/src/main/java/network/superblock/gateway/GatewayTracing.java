package network.superblock.gateway;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import network.superblock.preconfirmation.SdkMetrics;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.SpanExporters;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Exports the gossip node's tracing spans, if a trace collector is configured. */
@Configuration(proxyBeanMethods = false)
class GatewayTracing {

  /**
   * Creates the gossip node's metrics and tracing. It gets its own observation registry, because
   * Spring's would trace every HTTP request too.
   */
  @Bean
  SdkMetrics sdkMetrics(MeterRegistry meters, Tracer tracer, SpanExporters exporters) {
    var observations = ObservationRegistry.create();
    if (!exporters.list().isEmpty()) {
      observations
          .observationConfig()
          .observationHandler(new DefaultTracingObservationHandler(tracer));
    }
    return new SdkMetrics(meters, observations);
  }
}
