package network.superblock.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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
  private static final Pattern TAG = Pattern.compile("\\.tag\\(\"([a-z_]+)\"");
  private static final Pattern TAG_OF_ROW = Pattern.compile("Tags\\.of\\(\"([a-z_]+)\"");
  private static final Pattern TEXT = Pattern.compile("\\s*\"([a-z_]+)\"\\s*");

  /** Kinds of meters. */
  enum Kind {
    COUNTER,
    GAUGE,
    TIMER,
    SUMMARY
  }

  /**
   * One metric.
   *
   * @param name without what its series add to it
   * @param labels its own; all have {@code service} and {@code replica} besides
   */
  record Metric(String name, Kind kind, SortedSet<String> labels) {

    Stream<String> series() {
      return switch (kind) {
        case COUNTER -> Stream.of(name + "_total");
        case GAUGE -> Stream.of(name);
        case TIMER, SUMMARY -> Stream.of(name + "_count", name + "_sum", name + "_max");
      };
    }

    Metric and(Metric same) {
      var all = new TreeSet<>(labels);
      all.addAll(same.labels);
      return new Metric(name, kind, all);
    }
  }

  private ExportedMetrics() {}

  /** The names of all series. */
  static Set<String> names() {
    var names = new TreeSet<>(ofPreconfirmation());
    names.add(KAFKA_LAG);
    for (var metric : all().values()) {
      metric.series().forEach(names::add);
    }
    return names;
  }

  /** By name. */
  static SortedMap<String, Metric> all() {
    var metrics = new TreeMap<String, Metric>();
    try (var modules = Files.list(Path.of(".."))) {
      for (var module :
          modules.filter(each -> Files.isRegularFile(each.resolve("pom.xml"))).toList()) {
        if (Files.isDirectory(module.resolve("src/main/java"))) {
          try (var files = Files.walk(module.resolve("src/main/java"))) {
            files
                .filter(file -> file.toString().endsWith(".java"))
                .map(ExportedMetrics::text)
                .flatMap(
                    source -> METER.matcher(source).results().map(meter -> exported(meter, source)))
                .forEach(metric -> metrics.merge(metric.name(), metric, Metric::and));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return metrics;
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

  private static Metric exported(MatchResult meter, String source) {
    var isBuilt = meter.group(1).endsWith(".builder");
    var kind =
        switch (meter.group(1)) {
          case "counter", "Counter.builder" -> Kind.COUNTER;
          case "timer", "Timer.builder" -> Kind.TIMER;
          case "gauge", "Gauge.builder", "MultiGauge.builder" -> Kind.GAUGE;
          default -> Kind.SUMMARY;
        };
    var labels =
        meter.group(1).startsWith("Multi")
            ? namesIn(source, TAG_OF_ROW)
            : isBuilt ? namesIn(meter.group(3), TAG) : labelsIn(arguments(meter.group(3)));
    var unit = UNIT.matcher(meter.group(3));
    var suffix = kind == Kind.TIMER ? "_seconds" : unit.find() ? "_" + unit.group(1) : "";
    return new Metric(meter.group(2).replace('.', '_') + suffix, kind, new TreeSet<>(labels));
  }

  private static List<String> namesIn(String source, Pattern tag) {
    return tag.matcher(source).results().map(found -> found.group(1)).toList();
  }

  /** Of names and values in turn. */
  private static List<String> labelsIn(List<String> arguments) {
    return IntStream.range(0, arguments.size())
        .filter(i -> i % 2 == 0)
        .mapToObj(i -> TEXT.matcher(arguments.get(i)))
        .filter(java.util.regex.Matcher::matches)
        .map(text -> text.group(1))
        .toList();
  }

  /** What stands between the commas after the first argument, up to the call's end. */
  private static List<String> arguments(String source) {
    var arguments = new ArrayList<String>();
    var depth = 0;
    var from = 0;
    for (var i = 0; i < source.length(); i++) {
      var c = source.charAt(i);
      var ends = c == ')' && depth == 0;
      if (ends || (c == ',' && depth == 0)) {
        arguments.add(source.substring(from, i));
        from = i + 1;
      }
      if (ends) {
        break;
      }
      if (c == '(') {
        depth++;
      }
      if (c == ')') {
        depth--;
      }
    }
    return arguments.subList(1, arguments.size());
  }
}
