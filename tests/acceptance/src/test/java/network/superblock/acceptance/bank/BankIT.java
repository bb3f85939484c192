package network.superblock.acceptance.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.acceptance.Handbook;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.acceptance.bank.BankNetwork.Setup;
import network.superblock.acceptance.upgrade.Release;
import network.superblock.embedded.opstack.OpClientProgram;
import network.superblock.embedded.opstack.OpPrograms;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No stop, crash, pause or partition makes or destroys money. See tests/README.md, "The bank test".
 */
@WholeNetwork
class BankIT {
  /** These faults kill each service at least once. */
  private static final String OPENING =
      """
      COMMIT TERM sequencer-A + KILL superblock-service;
      BLOCK KILL client-A + KILL op-node-B + KILL console + KILL relayer-service;
      COMMIT KILL sequencer-A + KILL kafka + KILL xt-queue-service;
      RUSH PARTITION sequencer-A 12;
      VOTE KILL slot-service + KILL kafka;
      VOTE KILL sequencer-B + STOP block-store-service 10 + STOP postgres 10;
      ANY KILL slot-service + KILL block-store-service + KILL postgres + KILL gateway-A\
      """;

  @Test
  @Timeout(900)
  void shortForm(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data) {
    run(Setup.OP_STACK, 1, data, _ -> parse(OPENING), _ -> {});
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
          var schedule =
              new BankSchedule(seed, network.processes(), network.links(), network.operations());
          return Stream.concat(
              parse(System.getProperty("faults", "")),
              Stream.generate(schedule::next).takeWhile(_ -> Instant.now().isBefore(end)));
        },
        BankIT::proveThePoolsRollup);
  }

  /**
   * op-program must find the root of all blocks so far, and no other. It reads only op-geth's
   * database.
   */
  private static void proveThePoolsRollup(BankNetwork network)
      throws IOException, InterruptedException {
    var chains = network.opChains();
    if (chains.isEmpty() || chains.getLast().program() != OpClientProgram.OP_GETH) {
      return;
    }
    assumeTrue(OpPrograms.ofThisProcess().has("op-program"), "`.ci/run nightly` builds op-program");
    var chain = chains.getLast();
    var last = chain.node().unsafeHead().number().value();
    var all = chain.faultProof(0, last);

    assertThat(all.accepts(all.outputRoot())).as("the true root").isTrue();
    assertThat(chain.faultProof(0, 30).accepts(all.outputRoot())).as("a false root").isFalse();
    System.out.printf("op-program accepts %d blocks, and refuses a false root.%n", last);
  }

  /**
   * The books hold the rollups' blocks against the queue, so they fail for an xT that it has
   * forgotten.
   */
  @Test
  @Tag("nightly")
  @Timeout(900)
  void aRestoreOfPostgresLosesNoXtAndRaisesNoAlarm(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data) {
    BankNetwork.runFrom(
        Handbook.ROOT,
        data,
        network -> {
          try (var run = new BankRun(network, 1)) {
            run.open();
            network.backUpPostgres();
            run.survive(BankFault.parse("COMMIT STOP gateway-A 30"));
            var alarms = network.alarms();
            run.survive(BankFault.parse("COMMIT RESTORE postgres"));
            run.closeBooks();
            assertThat(network.alarms()).isEqualTo(alarms);
          }
        });
  }

  /** Replaces the services of the last release one by one, in an order that the seed draws. */
  @Test
  @Tag("nightly")
  @Timeout(3600)
  void aRollingUpgradeStopsNoOtherRollup(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data)
      throws Exception {
    var old = Release.checkout();
    var seed = Long.getLong("seed", new Random().nextInt(1_000_000));
    System.out.printf("The upgrade runs with -Dseed=%d in %s%n", seed, data);
    // An operator upgrades geth after the sequencers, as the changelog says.
    System.setProperty("GETH", old.resolve("geth").toString());
    try {
      BankNetwork.runFrom(old, data, network -> upgradeEachService(network, seed));
    } finally {
      System.clearProperty("GETH");
    }
  }

  private static void upgradeEachService(BankNetwork network, long seed) {
    var upgrades = new ArrayList<>(network.operations());
    Collections.shuffle(upgrades, new Random(seed));
    try (var run = new BankRun(network, seed)) {
      run.open();
      upgrades.forEach(it -> run.survive(new BankFault(BankFault.Moment.COMMIT, List.of(it))));
      run.closeBooks();
    }
  }

  private static Stream<BankFault> parse(String faults) {
    return Stream.of(faults.split(";")).filter(it -> !it.isBlank()).map(BankFault::parse);
  }

  private static void run(
      Setup setup,
      long seed,
      Path data,
      Function<BankNetwork, Stream<BankFault>> faults,
      ThrowingConsumer<BankNetwork> afterwards) {
    System.out.printf("The bank test runs with -Dsetup=%s -Dseed=%d in %s%n", setup, seed, data);
    BankNetwork.run(
        setup,
        data,
        service -> service,
        network -> {
          try (var run = new BankRun(network, seed)) {
            run.open();
            faults.apply(network).forEachOrdered(run::survive);
            run.closeBooks();
          }
          afterwards.accept(network);
        });
  }
}
