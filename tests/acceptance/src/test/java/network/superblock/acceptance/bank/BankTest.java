package network.superblock.acceptance.bank;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.acceptance.bank.BankNetwork.Setup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No stop, crash or pause of a process makes or destroys money. See CONTRIBUTING.md, "The bank
 * test".
 */
@WholeNetwork
class BankTest {
  private static final String OPENING =
      """
      COMMIT TERM sequencer-A;
      BLOCK KILL client-A + KILL op-node-B + KILL console;
      COMMIT KILL sequencer-A + KILL kafka;
      VOTE KILL sequencer-B + STOP block-store-service 10 + STOP postgres 10;
      ANY KILL slot-service + KILL block-store-service + KILL postgres + KILL gateway-A\
      """;

  @Test
  @Timeout(900)
  void shortForm(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data) {
    run(Setup.OP_STACK, 1, data, _ -> parse(OPENING));
  }

  static Stream<Setup> setups() {
    return Optional.ofNullable(System.getProperty("setup"))
        .map(it -> Stream.of(Setup.valueOf(it)))
        .orElseGet(() -> Stream.of(Setup.values()));
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("setups")
  @Timeout(value = 1, unit = TimeUnit.DAYS)
  void longForm(Setup setup, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data) {
    var seed = Long.getLong("seed", new Random().nextInt(1_000_000));
    var length = Duration.ofMinutes(Integer.getInteger("minutes", 20));
    run(
        setup,
        seed,
        data,
        network -> {
          var end = Instant.now().plus(length);
          var schedule = new BankSchedule(seed, network.processes(), network.operations());
          return Stream.concat(
              parse(System.getProperty("faults", "")),
              Stream.generate(schedule::next).takeWhile(_ -> Instant.now().isBefore(end)));
        });
  }

  private static Stream<BankFault> parse(String faults) {
    return Stream.of(faults.split(";")).filter(it -> !it.isBlank()).map(BankFault::parse);
  }

  private static void run(
      Setup setup, long seed, Path data, Function<BankNetwork, Stream<BankFault>> faults) {
    System.out.printf("The bank test runs with -Dsetup=%s -Dseed=%d in %s%n", setup, seed, data);
    BankNetwork.run(setup, data, network -> trade(network, seed, faults));
  }

  private static void trade(
      BankNetwork network, long seed, Function<BankNetwork, Stream<BankFault>> faults) {
    try (var run = new BankRun(network, seed)) {
      run.open();
      faults.apply(network).forEachOrdered(run::survive);
      run.closeBooks();
    }
  }
}
