package network.superblock.service.tracing;

import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Names the collector of traces.
 *
 * @param endpoint a collector's OTLP/HTTP address, {@code http://host:4318/v1/traces}; nothing is
 *     traced without one
 * @param sampleRatio the part of the xTs that is traced, 0 to 1; every service picks the same ones
 */
@Validated
@ConfigurationProperties("superblock.tracing")
public record TracingProperties(
    @Nullable URI endpoint,
    @DefaultValue("1.0") @DecimalMin("0") @DecimalMax("1") double sampleRatio) {

  public TracingProperties {
    if (endpoint != null && !isWeb(endpoint)) {
      throw new IllegalArgumentException(
          "the tracing endpoint must be an http(s) address such as http://host:4318/v1/traces");
    }
  }

  private static boolean isWeb(URI address) {
    return address.getHost() != null
        && ("http".equals(address.getScheme()) || "https".equals(address.getScheme()));
  }
}
