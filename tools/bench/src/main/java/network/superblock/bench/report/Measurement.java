package network.superblock.bench.report;

import java.util.Optional;

/**
 * One benchmark result.
 *
 * @param id a stable key for tools, such as {@code distance.swaps}
 * @param what a human-readable description
 * @param unit the unit of the value and the target
 */
public record Measurement(String id, String what, double value, String unit, Target target) {

  /** Creates a benchmark result that has no target value to meet. */
  public static Measurement of(String id, String what, double value, String unit) {
    return new Measurement(id, what, value, unit, Target.none());
  }

  public Measurement against(Target other) {
    return new Measurement(id, what, value, unit, other);
  }

  /** Returns the benchmark's measured value divided by its target value. */
  public Optional<Double> ratio() {
    return target.bound().map(bound -> value / bound);
  }

  /** Returns whether this benchmark result meets its target; empty if it cannot be compared. */
  public Optional<Boolean> isMet() {
    return Double.isFinite(value) ? target.isMetBy(value) : Optional.empty();
  }
}
