package network.superblock.bench;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.bench.attacks.Attack;
import network.superblock.market.ArrivalRate;
import picocli.CommandLine.Option;

/** Command-line options of the benchmarks that simulate trading users and attackers. */
public final class MarketOptions {

  @Option(
      names = "--keys",
      split = ",",
      paramLabel = "<rate>",
      defaultValue = "1,2,4,8,13",
      description =
          "user-signed swaps per second, for each market run; 0 for no run (${DEFAULT-VALUE})")
  private List<Double> keys = List.of();

  @Option(
      names = "--orders",
      split = ",",
      paramLabel = "<rate>",
      defaultValue = "1,2,4",
      description = "the same for orders, whose runs come second (${DEFAULT-VALUE})")
  private List<Double> orders = List.of();

  @Option(
      names = "--seconds",
      description = "the length of each run of the market (${DEFAULT-VALUE})")
  private int seconds = 60;

  @Option(
      names = "--warm-up",
      paramLabel = "<seconds>",
      description = "how long users trade on a new devnet before the first run (${DEFAULT-VALUE})")
  private int warmUp = 120;

  @Option(
      names = "--attacks",
      split = ",",
      paramLabel = "<name>",
      description = "the attacks to run: ${COMPLETION-CANDIDATES} (all)")
  private List<Attack> attacks = List.of();

  @Option(
      names = "--attack-seconds",
      paramLabel = "<seconds>",
      description =
          "the length of each attack, and of the attack-free run before them (${DEFAULT-VALUE})")
  private int attackSeconds = 60;

  @Option(
      names = "--honest",
      paramLabel = "<rate>",
      description = "honest user-signed swaps per second during an attack (${DEFAULT-VALUE})")
  private double honest = 2;

  /** Returns the rate at which simulated users send swaps, for each benchmark run in order. */
  public List<ArrivalRate> rates() {
    return Stream.concat(
            keys.stream().filter(rate -> rate != 0).map(ArrivalRate::withKeys),
            orders.stream().filter(rate -> rate != 0).map(ArrivalRate::withOrders))
        .toList();
  }

  public Duration length() {
    return Duration.ofSeconds(seconds);
  }

  public Duration warmUp() {
    return Duration.ofSeconds(warmUp);
  }

  public List<Attack> attacks() {
    return attacks.isEmpty() ? List.of(Attack.values()) : attacks;
  }

  public Duration attackLength() {
    return Duration.ofSeconds(attackSeconds);
  }

  public ArrivalRate honestRate() {
    return ArrivalRate.withKeys(honest);
  }
}
