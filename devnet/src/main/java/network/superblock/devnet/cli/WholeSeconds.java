package network.superblock.devnet.cli;

import java.time.Duration;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a duration in whole seconds: {@code 6s}, or {@code 6}. */
final class WholeSeconds implements ITypeConverter<Duration> {

  private static final Pattern SECONDS = Pattern.compile("([1-9]\\d{0,3})s?");

  @Override
  public Duration convert(String text) {
    var match = SECONDS.matcher(text.strip());
    if (!match.matches())
      throw new TypeConversionException(
          "'%s' is not a duration: write whole seconds, such as 6s".formatted(text));
    return Duration.ofSeconds(Long.parseLong(match.group(1)));
  }
}
