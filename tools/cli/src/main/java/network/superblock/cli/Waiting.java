package network.superblock.cli;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.superblock.cli.clock.ThisMachine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Asks once a second until a limit. An exception ends the wait. */
final class Waiting {

  private Waiting() {}

  /** Reads a limit such as {@code 90s}, {@code 5m} or {@code 1h}. */
  static final class Limit implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
      if (!text.matches("\\d{1,5}[smh]")) {
        throw new TypeConversionException("'" + text + "' is no time. Write 30s, 5m or 1h");
      }
      return Duration.parse("PT" + text);
    }
  }

  static boolean until(Duration limit, BooleanSupplier condition) {
    return forValue(limit, () -> Optional.of(condition.getAsBoolean()).filter(it -> it))
        .isPresent();
  }

  static <T> Optional<T> forValue(Duration limit, Supplier<Optional<T>> question) {
    var end = ThisMachine.now().plus(limit);
    var config =
        RetryConfig.<Optional<T>>custom()
            .maxAttempts(Integer.MAX_VALUE)
            .waitDuration(Duration.ofSeconds(1))
            .retryOnResult(answer -> answer.isEmpty() && ThisMachine.now().isBefore(end))
            .retryOnException(_ -> false);
    return Retry.of("waiting", config.build()).executeSupplier(question);
  }
}
