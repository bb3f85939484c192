package network.superblock.bench;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.bench.attacks.Attack;
import network.superblock.market.ArrivalRate;
import picocli.CommandLine.Option;

/** Command-line options of the benchmarks that simulate trading users and attackers. */
public final class MarketOptions {

  /** The arrival rates of each kind of swap, if no option names any. */
  private static final List<Double> DEFAULT_RATES = List.of(1.0, 4.0, 13.0);

  @Option(
      names = "--keys",
      split = ",",
      paramLabel = "<rate>",
      description =
          "self-signed swaps per second with a quote each, for each market run. If no kind of swap"
              + " has a rate, all kinds run at 1, 4 and 13")
  private List<Double> keys = List.of();

  @Option(
      names = "--shared-quote",
      split = ",",
      paramLabel = "<rate>",
      description = "the same for self-signed swaps that share a quote")
  private List<Double> sharedQuote = List.of();

  @Option(
      names = "--orders",
      split = ",",
      paramLabel = "<rate>",
      description = "the same for orders with a quote each")
  private List<Double> orders = List.of();

  @Option(
      names = "--shared-orders",
      split = ",",
      paramLabel = "<rate>",
      description = "the same for orders that share a quote")
  private List<Double> sharedOrders = List.of();

  @Option(
      names = "--sponsored",
      split = ",",
      paramLabel = "<rate>",
      description = "the same for sponsored transactions")
  private List<Double> sponsored = List.of();

  @Option(
      names = "--onchain",
      split = ",",
      paramLabel = "<rate>",
      description = "the same for on-chain orders")
  private List<Double> onchain = List.of();

  @Option(
      names = "--rush",
      split = ",",
      paramLabel = "<kind>",
      description =
          "add a run at four times the best rate of this kind, each time it is named: ${COMPLETION-CANDIDATES}")
  private List<SwapKind> rushes = List.of();

  @Option(
      names = "--open-orders",
      paramLabel = "<count>",
      description = "end the market with this many on-chain orders, which users open at once")
  private int openOrders;

  @Option(
      names = "--rounds",
      description = "how often the two builds of a baseline take turns (${DEFAULT-VALUE})")
  private int rounds = 1;

  @Option(
      names = "--load",
      paramLabel = "<rate>",
      description =
          "swaps per second, with a shared quote, beside which the ways are timed (${DEFAULT-VALUE})")
  private double load = 8;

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

  /** Returns the arrival rates of one kind of swap, in the order of their runs. */
  public List<ArrivalRate> rates(SwapKind kind) {
    var isAnyGiven = Stream.of(SwapKind.values()).anyMatch(it -> !givenRates(it).isEmpty());
    return (isAnyGiven ? givenRates(kind) : DEFAULT_RATES)
        .stream().filter(it -> it != 0).map(it -> new ArrivalRate(kind.role(), it)).toList();
  }

  private List<Double> givenRates(SwapKind kind) {
    return switch (kind) {
      case KEYS -> keys;
      case SHARED_QUOTE -> sharedQuote;
      case ORDERS -> orders;
      case SHARED_ORDERS -> sharedOrders;
      case SPONSORED -> sponsored;
      case ONCHAIN -> onchain;
    };
  }

  /** Returns how many rushes follow the runs of this kind. */
  public int rushes(SwapKind kind) {
    return Collections.frequency(rushes, kind);
  }

  public int openOrders() {
    return openOrders;
  }

  public int rounds() {
    return rounds;
  }

  public ArrivalRate load() {
    return new ArrivalRate(SwapKind.SHARED_QUOTE.role(), load);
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
