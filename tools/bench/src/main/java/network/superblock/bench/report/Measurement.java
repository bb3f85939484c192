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

  /** Makes a measurement without a target. */
  public static Measurement of(String id, String what, double value, String unit) {
    return new Measurement(id, what, value, unit, Target.none());
  }

  public Measurement against(Target other) {
    return new Measurement(id, what, value, unit, other);
  }

  /** Returns the measured value divided by the target. */
  public Optional<Double> ratio() {
    return target.bound().map(bound -> value / bound);
  }

  /** Returns whether the target is met, or empty without a target or a finite value. */
  public Optional<Boolean> isMet() {
    return Double.isFinite(value) ? target.isMetBy(value) : Optional.empty();
  }
}
