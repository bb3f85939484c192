package network.superblock.cli.rollup;

import java.io.Console;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import network.superblock.contracts.BridgeContract;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The option that chooses ether's hourly limit in the bridge. See docs/rollups/limits.md. */
final class EtherLimitOption {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--ether-per-hour",
      paramLabel = "<ether>",
      converter = Ether.class,
      description = "how much ether may arrive from each partner in an hour, or 'none'")
  private @Nullable BigInteger limit;

  /** Converts ether to wei. It takes at most nine digits, so that it refuses an amount in wei. */
  static final class Ether implements ITypeConverter<BigInteger> {
    @Override
    public BigInteger convert(String text) {
      if (text.equals("none")) {
        return BridgeContract.NO_LIMIT;
      }
      if (!text.matches("\\d{1,9}(\\.\\d{1,18})?") || new BigDecimal(text).signum() == 0) {
        throw new TypeConversionException(
            "write an amount of ether (not wei) above 0, such as 100 or 0.5, or 'none' for no limit");
      }
      return new BigDecimal(text).movePointRight(18).toBigIntegerExact();
    }
  }

  /** Returns the limit in wei, if the user gave one. */
  Optional<BigInteger> given() {
    return Optional.ofNullable(limit);
  }

  /**
   * Returns the limit in wei. Without the option, it asks once on a terminal.
   *
   * @throws ParameterException if there is no option and no valid response
   */
  BigInteger require() {
    if (limit == null) {
      limit =
          Optional.ofNullable(System.console())
              .filter(Console::isTerminal)
              .map(
                  it -> it.readLine("Ether's hourly limit for each partner, in ether, or 'none': "))
              .map(this::parse)
              .orElseThrow(() ->
                  refusal(
                      "the bridge needs an hourly limit for ether. Give --ether-per-hour <ether>, or --ether-per-hour none for no limit. See docs/rollups/limits.md"));
    }
    return limit;
  }

  private BigInteger parse(String response) {
    try {
      return new Ether().convert(response.strip());
    } catch (TypeConversionException e) {
      throw refusal(String.valueOf(e.getMessage()));
    }
  }

  private ParameterException refusal(String why) {
    return new ParameterException(spec.commandLine(), "nothing was sent: " + why);
  }

  /** Formats a limit in wei as this option takes it. */
  static String textOf(BigInteger limit) {
    return limit.compareTo(BridgeContract.NO_LIMIT) >= 0
        ? "none"
        : new BigDecimal(limit, 18).stripTrailingZeros().toPlainString();
  }
}
