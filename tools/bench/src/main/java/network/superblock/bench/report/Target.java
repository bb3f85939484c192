package network.superblock.bench.report;

import java.util.Optional;

/** The upper or lower bound that a benchmark result should meet. */
public sealed interface Target {

  /** Marks a benchmark result that is informational and has no target to meet. */
  record None() implements Target {}

  record AtMost(double value) implements Target {}

  record AtLeast(double value) implements Target {}

  static Target none() {
    return new None();
  }

  static Target atMost(double value) {
    return new AtMost(value);
  }

  static Target atLeast(double value) {
    return new AtLeast(value);
  }

  default Optional<Double> bound() {
    return switch (this) {
      case None _ -> Optional.empty();
      case AtMost(var value) -> Optional.of(value);
      case AtLeast(var value) -> Optional.of(value);
    };
  }

  /** Returns whether a benchmark result meets this target, or empty if there is no target. */
  default Optional<Boolean> isMetBy(double measured) {
    return switch (this) {
      case None _ -> Optional.empty();
      case AtMost(var value) -> Optional.of(measured <= value);
      case AtLeast(var value) -> Optional.of(measured >= value);
    };
  }
}
