package network.superblock.bench.rollups;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.superblock.bench.SwapKind;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Target;

/**
 * Compares the measurements of two builds. Each figure is the mean of all measurements with its id.
 *
 * @param name the prefix of the measurement ids
 */
record Comparison(String name, List<Measurement> measurements) {

  static final String OURS = ".this";
  static final String THEIRS = ".other";

  /** The ids that are compared, each with its target for the ratio of this build to the other. */
  private static final Map<Pattern, Target> COMPARED =
      Map.of(
          Pattern.compile("transfers|.*\\.best"), Target.atLeast(1),
          Pattern.compile("decision|view|rpc|.*\\d\\.p50|.*\\.local\\.wait"), Target.atMost(1),
          Pattern.compile("bare|rpc\\.factor|.*\\.(commits|rush\\.(kept|expired|fallbacks))"),
              Target.none());

  /** For the best rate with a shared quote, the id of the same swaps with a quote each. */
  private static final Map<String, String> WITH_OWN_QUOTES =
      Map.of(
          SwapKind.SHARED_QUOTE + ".best", SwapKind.KEYS + ".best",
          SwapKind.SHARED_ORDERS + ".best", SwapKind.ORDERS + ".best");

  /** Returns the ratio of each figure that this build has, in the order of their measurement. */
  List<Measurement> ratios() {
    var prefix = name + OURS + ".";
    var ids =
        measurements.stream()
            .map(Measurement::id)
            .filter(id -> id.startsWith(prefix))
            .map(id -> id.substring(prefix.length()))
            .distinct();
    var ratios = new ArrayList<Measurement>();
    ids.forEach(id -> targetOf(id).ifPresent(target -> ratios.add(ratioOf(id).against(target))));
    return ratios;
  }

  private static Optional<Target> targetOf(String id) {
    return COMPARED.entrySet().stream()
        .filter(it -> it.getKey().matcher(id).matches())
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private Measurement ratioOf(String id) {
    var ours = mean(OURS, id);
    var theirs = mean(THEIRS, id);
    // The other build's users may also take a quote each, if that is its better way.
    var withOwnQuotes = mean(THEIRS, WITH_OWN_QUOTES.getOrDefault(id, id));
    if (withOwnQuotes > theirs) {
      theirs = withOwnQuotes;
    }
    var text = "%s: %s: %.2f, the other build %.2f".formatted(name, id, ours, theirs);
    return Measurement.of(name + "." + id, text, ours / theirs, "x");
  }

  private double mean(String build, String id) {
    return measurements.stream()
        .filter(it -> it.id().equals(name + build + "." + id))
        .mapToDouble(Measurement::value)
        .average()
        .orElse(Double.NaN);
  }
}
