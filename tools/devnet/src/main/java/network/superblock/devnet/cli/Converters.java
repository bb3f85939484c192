package network.superblock.devnet.cli;

import java.time.Duration;
import java.util.regex.Pattern;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.embedded.Port;
import picocli.CommandLine.TypeConversionException;

/** Parses the values of the devnet's command-line options. */
final class Converters {
  private Converters() {}

  static Demo demo(String name) {
    try {
      return Demo.named(name);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  /** Parses --listen. Its host must be 127.0.0.1 or 0.0.0.0, so that loopback connections work. */
  static ListenAddress listening(String text) {
    var match = Pattern.compile("(127\\.0\\.0\\.1|0\\.0\\.0\\.0):(\\d{1,5})").matcher(text);
    if (!match.matches() || Integer.parseInt(match.group(2)) > 65_535) {
      throw new TypeConversionException("write 127.0.0.1:<port> or 0.0.0.0:<port>");
    }
    return new ListenAddress(match.group(1), new Port(Integer.parseInt(match.group(2))), false);
  }

  static Duration seconds(String text) {
    if (!text.matches("[1-9]\\d{0,3}s?")) {
      throw new TypeConversionException(
          "'%s' is not a duration: write whole seconds, such as 6s".formatted(text));
    }
    return Duration.ofSeconds(Long.parseLong(text.replace("s", "")));
  }

  static int chainCount(String text) {
    var count = text.matches("\\d{1,4}") ? Integer.parseInt(text) : 0;
    if (count < NetworkFacts.MIN_CHAINS || count > NetworkFacts.MAX_CHAINS) {
      throw new TypeConversionException("a devnet has 2 to 8 rollups, not '" + text + "'");
    }
    return count;
  }
}
