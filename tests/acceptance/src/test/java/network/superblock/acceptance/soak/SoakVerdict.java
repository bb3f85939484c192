package network.superblock.acceptance.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Evaluates the samples of a soak test.
 *
 * @param samples one a minute; in the first third caches and tables fill
 * @param wrong what became of xTs that should not
 */
record SoakVerdict(List<SoakSample> samples, List<String> wrong) {

  private static final double FLAT = 0.1;
  private static final double FALLEN_BEHIND = 20;

  private record Line(String what, String measured, boolean isGood) {

    String text() {
      return "%-8s %s: %s".formatted(isGood ? "well" : "NOT WELL", what, measured);
    }
  }

  boolean hasCaughtUp(SoakSample last) {
    return last.lag() <= FALLEN_BEHIND;
  }

  boolean isGood(SoakSample last) {
    return evaluate(last).stream().allMatch(Line::isGood);
  }

  List<String> lines(SoakSample last) {
    return evaluate(last).stream().map(Line::text).toList();
  }

  private List<Line> evaluate(SoakSample last) {
    var lines = new ArrayList<Line>();
    // How much of its bounded heap the JVM occupies is the collector's choice; what lives there and
    // all that is beside it are not.
    lines.add(flat("the JVM's memory besides its heap", SoakSample::besides));
    lines.add(flat("the heap after a collection", SoakSample::heap));
    lines.add(flat("Postgres, with retention", SoakSample::database));
    lines.add(steady("lag of all readers meanwhile", SoakSample::lag));
    lines.add(
        new Line(
            "lag of all readers after the last xT",
            String.format(Locale.ROOT, "%.0f records", last.lag()),
            hasCaughtUp(last)));
    lines.add(
        new Line(
            "every xT has ended as it may",
            wrong.isEmpty() ? "yes" : String.join("; ", wrong),
            wrong.isEmpty()));
    return lines;
  }

  /** In records: of something that is nearly nothing a part says little. */
  private Line steady(String what, ToDoubleFunction<SoakSample> value) {
    var trend = trend(value);
    var rise = trend.slope() * (trend.values() - 1);
    return new Line(
        what,
        String.format(Locale.ROOT, "%+.0f records around %.0f", rise, trend.mean()),
        rise <= FALLEN_BEHIND);
  }

  private Trend trend(ToDoubleFunction<SoakSample> value) {
    var settled = samples.subList(samples.size() / 3, samples.size());
    return Trend.of(settled.stream().mapToDouble(value).boxed().toList());
  }

  private Line flat(String what, ToDoubleFunction<SoakSample> value) {
    var trend = trend(value);
    var measured =
        String.format(
            Locale.ROOT,
            "%+.2f MiB a minute around %.0f MiB, %+.1f %% over the last %d minutes (flat: up to"
                + " %.0f %%)",
            trend.slope(),
            trend.mean(),
            100 * trend.growth(),
            trend.values(),
            100 * FLAT);
    return new Line(what, measured, trend.growth() <= FLAT);
  }
}
