package network.superblock.api.network;

import java.util.List;
import java.util.Optional;

/** One meter of a service, in the format of Spring Boot's actuator. */
public record MetricReport(List<Measurement> measurements, List<MetricTag> availableTags) {

  public record Measurement(double value) {}

  public record MetricTag(String tag, List<String> values) {}

  /** Returns the value of a gauge or a counter, which is NaN while the service does not know it. */
  public double value() {
    return measurements.isEmpty() ? Double.NaN : measurements.getFirst().value();
  }

  /** Returns the metric's first value for the named tag (label). */
  public Optional<String> tag(String name) {
    return availableTags.stream()
        .filter(each -> each.tag().equals(name))
        .flatMap(each -> each.values().stream())
        .findFirst();
  }
}
