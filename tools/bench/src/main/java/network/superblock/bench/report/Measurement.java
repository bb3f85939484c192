package network.superblock.bench.report;

import java.util.Optional;

/**
 * One number.
 *
 * @param id stable, for tools: {@code distance.swaps}
 * @param what for people
 * @param unit of the value and of its target
 */
public record Measurement(String id, String what, double value, String unit, Target target) {

  /** Makes a measurement without a target. */
  public static Measurement of(String id, String what, double value, String unit) {
    return new Measurement(id, what, value, unit, Target.none());
  }

  public Measurement against(Target other) {
    return new Measurement(id, what, value, unit, other);
  }

  /** The value as a part of its target. */
  public Optional<Double> ratio() {
    return target.bound().map(bound -> value / bound);
  }

  /** Empty without a target, and for a ratio to zero, which proves nothing. */
  public Optional<Boolean> isMet() {
    return Double.isFinite(value) ? target.isMetBy(value) : Optional.empty();
  }
}
