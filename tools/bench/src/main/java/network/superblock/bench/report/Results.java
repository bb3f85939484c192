package network.superblock.bench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects measurements, and keeps them even if their benchmark fails later. */
public final class Results {

  private final Consumer<String> progress;
  private final List<Measurement> measurements = new ArrayList<>();
  private final Map<String, String> failures = new LinkedHashMap<>();

  public Results(Consumer<String> progress) {
    this.progress = progress;
  }

  public void reportProgress(String line) {
    progress.accept(line);
  }

  public void add(Measurement measurement) {
    measurements.add(measurement);
    progress.accept("  " + Table.line(measurement));
  }

  /** Records that a benchmark failed. */
  public void failed(String benchmark, Throwable cause) {
    var reasons = new ArrayList<String>();
    for (@Nullable Throwable each = cause; each != null; each = each.getCause()) {
      reasons.add(each.getClass().getSimpleName() + ": " + each.getMessage());
    }
    var reason = String.join(", because of ", reasons);
    failures.put(benchmark, reason);
    progress.accept("  " + benchmark + " FAILED: " + reason);
  }

  public List<Measurement> measurements() {
    return List.copyOf(measurements);
  }

  /** Returns the cause of each failure, by benchmark. */
  public Map<String, String> failures() {
    return Map.copyOf(failures);
  }
}
