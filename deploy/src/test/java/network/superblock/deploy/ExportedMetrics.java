package network.superblock.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.preconfirmation.SdkMetrics;

/** What Prometheus sees of the meters that the services' sources register. */
final class ExportedMetrics {

  /** Of Kafka's clients, as {@code PublisherTest} sees it in a running service. */
  static final String KAFKA_LAG = "kafka_consumer_fetch_manager_records_lag_max";

  private static final Pattern METER =
      Pattern.compile(
          "(counter|timer|gauge|summary|Counter\\.builder|Timer\\.builder|(?:Multi)?Gauge\\.builder"
              + "|DistributionSummary\\.builder)\\(\\s*\"(superblock\\.[a-z0-9.]+)\"([^;]*);");
  private static final Pattern BRIDGE = Pattern.compile("counter\\(\"(p2p_[a-z_]+)\"");
  private static final Pattern UNIT = Pattern.compile("\\.baseUnit\\(\"([a-z]+)\"\\)");

  /** The command line writes its metrics as text. */
  private static final Path AUDIT =
      Path.of("../tools/cli/src/main/java/network/superblock/cli/audit/AuditMetrics.java");

  private static final Pattern TYPE_LINE = Pattern.compile("# TYPE (\\w+)");

  private ExportedMetrics() {}

  /** The names of all series. */
  static Set<String> names() {
    var names = new TreeSet<>(ofPreconfirmation());
    names.add(KAFKA_LAG);
    TYPE_LINE.matcher(text(AUDIT)).results().forEach(line -> names.add(line.group(1)));
    sourcesOfServices()
        .flatMap(file -> METER.matcher(text(file)).results())
        .flatMap(ExportedMetrics::series)
        .forEach(names::add);
    return names;
  }

  private static Stream<Path> sourcesOfServices() {
    return Stream.of(Path.of(".."), Path.of("../libs"))
        .flatMap(folder -> walk(folder, 1))
        .map(module -> module.resolve("src/main/java"))
        .filter(Files::isDirectory)
        .flatMap(sources -> walk(sources, Integer.MAX_VALUE))
        .filter(file -> file.toString().endsWith(".java"));
  }

  private static Stream<Path> walk(Path folder, int depth) {
    try (var files = Files.walk(folder, depth)) {
      return files.toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The gateway registers them under the names of {@link SdkMetrics}, and its bridge's own. */
  private static Set<String> ofPreconfirmation() {
    var gateway = Path.of("../p2p-gateway/src/main/java/network/superblock/gateway");
    var names = new TreeSet<String>();
    BRIDGE
        .matcher(
            text(gateway.resolve("kafka/KafkaToGossip.java"))
                + text(gateway.resolve("kafka/GossipToKafka.java")))
        .results()
        .forEach(meter -> names.add(meter.group(1) + "_total"));
    for (var field : SdkMetrics.class.getFields()) {
      if (field.getType() == String.class) {
        var name = String.valueOf(valueOf(field));
        if (name.equals(SdkMetrics.REQUEST_LATENCY)) {
          names.addAll(Set.of(name + "_count", name + "_sum", name + "_max"));
        } else {
          names.add(name);
        }
      }
    }
    return names;
  }

  private static Object valueOf(Field constant) {
    try {
      return constant.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  static String text(Path file) {
    try {
      return Files.readString(file, UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<String> series(MatchResult meter) {
    var name = meter.group(2).replace('.', '_');
    var unit = UNIT.matcher(meter.group(3));
    var withUnit = unit.find() ? name + "_" + unit.group(1) : name;
    return switch (meter.group(1)) {
      case "counter", "Counter.builder" -> Stream.of(withUnit + "_total");
      case "gauge", "Gauge.builder", "MultiGauge.builder" -> Stream.of(withUnit);
      case "timer", "Timer.builder" -> summarySeries(name + "_seconds");
      default -> summarySeries(withUnit);
    };
  }

  private static Stream<String> summarySeries(String name) {
    return Stream.of(name + "_count", name + "_sum", name + "_max");
  }
}
