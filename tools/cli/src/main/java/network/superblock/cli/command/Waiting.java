package network.superblock.cli.command;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Polls a condition once per second until a timeout. An exception ends the wait. */
public final class Waiting {

  private Waiting() {}

  /** Parses a duration such as {@code 90s}, {@code 5m} or {@code 1h}. */
  public static final class Limit implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
      if (!text.matches("\\d{1,5}[smh]")) {
        throw new TypeConversionException("'" + text + "' is not a duration. Write 30s, 5m or 1h");
      }
      return Duration.parse("PT" + text);
    }
  }

  public static boolean until(Duration limit, BooleanSupplier condition) {
    var end = ThisMachine.now().plus(limit);
    var config =
        RetryConfig.<Boolean>custom()
            .maxAttempts(Integer.MAX_VALUE)
            .waitDuration(Duration.ofSeconds(1))
            .retryOnResult(holds -> !holds && ThisMachine.now().isBefore(end))
            .retryOnException(_ -> false);
    return Retry.of("waiting", config.build()).executeSupplier(condition::getAsBoolean);
  }

  /** Waits for transactions left pending by an interrupted run, so this run sees their effect. */
  public static void forPending(NodeClient node, Address account, Output output) {
    if (!node.hasPending(account)) {
      return;
    }
    output.say("waiting", "for a pending transaction of %s on %s".formatted(account, node.name()));
    if (!until(Duration.ofMinutes(5), () -> !node.hasPending(account))) {
      throw new RefusedException(
          "the transaction of %s with the nonce %d is still pending. Wait for lower fees, or cancel"
                  .formatted(account, node.minedNonce(account))
              + " it with a wallet. Then run this again");
    }
  }
}
