package network.superblock.bench.network;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.market.ArrivalRate;
import network.superblock.market.Crowd;
import network.superblock.market.Market;
import network.superblock.market.MarketNetwork;
import network.superblock.market.Trade;
import network.superblock.market.TraderRole;

/** Runs the simulated swap market on a devnet, at one arrival rate after another. */
public final class DevnetMarket implements AutoCloseable {

  public static final Crowd BUSY_POOL = Crowd.NOBODY.with(TraderRole.LOCAL_TRADER, 1);
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The longest time that a simulated user is expected to need for one swap. */
  private static final Duration LONGEST_VISIT = Duration.ofSeconds(40);

  private static final int SPARE_USERS = 10;
  private static final ArrivalRate WARM_UP = ArrivalRate.withKeys(2);

  /** The arrivals per second of each other role that will be measured, during the warm-up. */
  private static final double WARM_UP_OF_OTHERS = 1;

  private static final long SEED = 1;

  private final Market market;
  private final NodeClient nodeOfB;
  private final Duration blockTime;
  private final Duration threeBlocks;
  private final Map<TraderRole, Integer> users = new EnumMap<>(TraderRole.class);
  private boolean isWarm;

  /** Sets up a simulated swap market, whose background traders run until it is closed. */
  public DevnetMarket(DevnetProcess devnet, RollupClient client, Crowd crowd) {
    var network =
        MarketNetwork.of(
            devnet.console(),
            ChainSetup.ON_ROLLUPS.mailbox(),
            richestUser(devnet).signingKey(),
            devnet.nodes());
    this.nodeOfB = new NodeClient(List.copyOf(devnet.nodes().values()).get(1));
    this.blockTime =
        client == RollupClient.OP_STACK ? OpChainOptions.BLOCK_TIME : DevnetHost.BLOCK_TIME;
    this.threeBlocks = blockTime.multipliedBy(3);
    this.market = Market.open(network, crowd, SEED);
    market.start();
  }

  /** Returns the dev account with the most ether, which funds the simulated users. */
  private static DevKey richestUser(DevnetProcess devnet) {
    var rollup = new NodeClient(devnet.nodes().firstEntry().getValue());
    return IntStream.range(0, Accounts.USERS)
        .mapToObj(Accounts::user)
        .max(Comparator.comparing(user -> rollup.balance(user.address()).amount()))
        .orElseThrow();
  }

  public Market market() {
    return market;
  }

  public Duration blockTime() {
    return blockTime;
  }

  /** Looks up when the local trader's swaps of a run were mined. */
  public LocalInclusion localInclusionIn(MarketRun run) {
    var swaps =
        market.localSwaps().stream()
            .filter(it -> it.sentAt().isAfter(run.begin()) && it.sentAt().isBefore(run.end()))
            .toList();
    return LocalInclusion.of(swaps, nodeOfB, blockTime);
  }

  /** Funds enough simulated users for each arrival rate. The first call also runs warm-up swaps. */
  public void prepare(List<ArrivalRate> rates, Duration length, Duration warmUp)
      throws InterruptedException {
    var others =
        rates.stream()
            .map(ArrivalRate::role)
            .filter(role -> role != WARM_UP.role())
            .distinct()
            .map(role -> new ArrivalRate(role, WARM_UP_OF_OTHERS));
    var warming =
        isWarm ? List.<ArrivalRate>of() : Stream.concat(Stream.of(WARM_UP), others).toList();
    isWarm = true;
    fund(warming, warmUp);
    var waves = warming.stream().map(rate -> market.arrive(rate, warmUp)).toList();
    fund(rates, length);
    for (var wave : waves) {
      wave.stopAtEnd();
    }
    for (var wave : waves) {
      wave.awaitTrades(TIMEOUT);
    }
  }

  /** Funds enough simulated users for a run at each of these rates. */
  public void fund(List<ArrivalRate> rates, Duration length) {
    var time = Collections.min(List.of(length, LONGEST_VISIT));
    var before = Map.copyOf(users);
    rates.forEach(
        rate -> users.merge(rate.role().wallets(), rate.countIn(time) + SPARE_USERS, Math::max));
    users.forEach(
        (role, count) -> market.addArrivingUsers(role, count - before.getOrDefault(role, 0)));
  }

  /**
   * Sends swaps at {@code rate} for {@code length}, then waits until the backlog has cleared.
   *
   * @throws IllegalStateException if a swap does not finish within {@link #TIMEOUT}
   */
  public MarketRun run(ArrivalRate rate, Duration length) throws InterruptedException {
    var wave = market.arrive(rate, length);
    wave.stopAtEnd();
    var timelyFrom = awaitTimelySwap(rate.role());
    var trades = wave.awaitTrades(TIMEOUT);
    var ends =
        trades.stream()
            .filter(it -> it.committed() || it.outcome() == Trade.Outcome.FAILED)
            .map(Trade::endedAt);
    var normalFrom =
        Stream.concat(ends, Stream.of(timelyFrom)).max(Comparator.naturalOrder()).orElseThrow();
    return new MarketRun(
        trades, wave.begin(), wave.end(), threeBlocks, Duration.between(wave.end(), normalFrom));
  }

  /**
   * Has this many users get a quote one after another, and then open their on-chain orders at once.
   * The run lasts from then until the last order has ended.
   */
  public MarketRun openTogether(int orders) throws InterruptedException {
    var rate =
        new ArrivalRate(TraderRole.ONCHAIN_SWAPPER, orders / (double) LONGEST_VISIT.toSeconds());
    fund(List.of(rate), LONGEST_VISIT);
    var begin = Instant.now().plus(LONGEST_VISIT).plus(threeBlocks);
    market.holdOrdersUntil(begin);
    var trades = market.arrive(rate, LONGEST_VISIT).awaitTrades(TIMEOUT.multipliedBy(3));
    return new MarketRun(trades, begin, Instant.now(), threeBlocks, Duration.ZERO);
  }

  /**
   * Waits for the network to recover from a load test, by sending swaps until one commits within
   * three blocks. Returns the time at which that swap was sent, or the deadline if none did.
   */
  private Instant awaitTimelySwap(TraderRole role) throws InterruptedException {
    var end = Instant.now().plus(TIMEOUT);
    while (Instant.now().isBefore(end)) {
      var single = market.arrive(new ArrivalRate(role, 2), Duration.ofMillis(500));
      single.stopAtEnd();
      for (var trade : single.awaitTrades(TIMEOUT)) {
        if (trade.committedWithin(threeBlocks)) {
          return trade.sentAt();
        }
      }
    }
    return end;
  }

  /** Throws {@link IllegalStateException} if token balances do not add up or an xT lost a leg. */
  public void checkBooks(Consumer<String> progress) {
    var books = market.awaitBalancedBooks(TIMEOUT);
    if (!books.broken().isEmpty()) {
      throw new IllegalStateException("xTs broke: " + books.broken());
    }
    progress.accept("  the books balance after %d commits".formatted(books.committed().size()));
  }

  @Override
  public void close() {
    market.close();
  }
}
