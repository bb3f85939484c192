package network.superblock.gateway;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import network.superblock.preconfirmation.SdkMetrics;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.SpanExporters;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Turns the node's observations into spans, if a collector's endpoint is set. */
@Configuration(proxyBeanMethods = false)
class GatewayTracing {

  /**
   * Makes the node's metrics and traces. The node gets its own registry, because Spring's would
   * trace every HTTP request too.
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
