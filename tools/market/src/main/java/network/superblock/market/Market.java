package network.superblock.market;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.superblock.api.order.RelayerTerms;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.client.XtSigner;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;

/**
 * A load generator: simulated users ({@link Crowd}, {@link Wave}) trade across two rollups. It
 * checks their balances. The users tolerate an outage of any process. One thread starts and stops
 * the market; any thread may read it.
 *
 * {@snippet :
 * try (var market = Market.open(network, crowd, seed)) {
 *   market.start();
 *   // Measure the network, or break it.
 *   market.stop(timeout);
 *   var books = market.awaitBalancedBooks(timeout);
 * }
 * }
 */
public final class Market implements AutoCloseable {

  private static final Duration SETUP_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Users are funded in batches of this size, so that the transactions fit into geth's mempool. */
  private static final int FUNDING_BATCH_SIZE = 500;

  private static final int FAULTS_SHOWN = 20;

  /**
   * A call to Uniswap's router on rollup B that sells some {@code token}. The caller must have
   * approved the router.
   */
  public record LocalSale(Address token, Address router, Bytes input) {}

  /**
   * Two contracts on rollup A whose {@code totalSupply()} returns {@code supply}.
   *
   * @param local a token
   * @param crossing reads a token of rollup B with a cross-rollup view
   */
  public record Supplies(ChainId chain, Address local, Address crossing, BigInteger supply) {}

  private final MarketNetwork network;
  private final SuperblockClient client;
  private final SharedQuotes sharedQuotes;
  private final Exchange exchange;
  private final Random seeds;
  private final Crowd crowd;
  private final Bookkeeper bookkeeper;
  private final Escrows escrows;
  private final TokenHistory historyOfB;
  private final List<Trader> traders = new ArrayList<>();
  private final Set<Trader> visitors = ConcurrentHashMap.newKeySet();

  private final Map<Trader, Thread> threads = new LinkedHashMap<>();
  private final Queue<Trade> trades = new ConcurrentLinkedQueue<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final List<Consumer<Trade>> listeners = new CopyOnWriteArrayList<>();
  private final Map<TraderRole, IdleUsers> idle = new ConcurrentHashMap<>();
  private final ExecutorService arrivals = Executors.newVirtualThreadPerTaskExecutor();
  private CountDownLatch stop = new CountDownLatch(0);
  private volatile Optional<RoutedPool> routedPool = Optional.empty();
  private volatile Optional<SilverReserve> silverReserve = Optional.empty();

  private Market(MarketNetwork network, AppContracts contracts, Crowd crowd, long seed) {
    this.network = network;
    this.seeds = new Random(seed);
    this.client = new SuperblockClient(network.address());
    this.sharedQuotes = new SharedQuotes(client);
    var batches =
        network.nodes().entrySet().stream()
            .map(
                it -> new LocalBatch(new RollupNodes(it.getKey(), it.getValue()), network.funder()))
            .toList();
    this.exchange = Exchange.deploy(network.mailbox(), contracts, batches);
    var historyOfA = new TokenHistory(exchange, exchange.a());
    this.historyOfB = new TokenHistory(exchange, exchange.b());
    this.bookkeeper =
        new Bookkeeper(
            client.xts(),
            Map.of(exchange.a().chain(), historyOfA, exchange.b().chain(), historyOfB));
    this.escrows = new Escrows(exchange, historyOfA);
    this.crowd = crowd;
    mine(batches);
    sendStock(exchange.a());
    sendStock(exchange.b());
    crowd.users().forEach(this::deployFor);
    fund();
  }

  /** Bridges the initial stock of a rollup's token, which creates its wrapped token. */
  private void sendStock(Exchange.Side home) {
    var funder = network.funder().address();
    var input =
        BridgeContract.send(exchange.peerOf(home).chain(), home.own(), Exchange.STOCK, funder);
    sendAsFunder(home, UnsignedCall.of(funder, exchange.bridge(), input), bookkeeper::signed);
  }

  /** Deploys the contracts that trade ether when a simulated user first needs them. */
  private void deployFor(TraderRole role, int count) {
    var funder = network.funder().address();
    if (count > 0 && role.action() == TraderRole.Action.ROUTE && routedPool.isEmpty()) {
      routedPool = Optional.of(deployWithEther(onB -> new RoutedPool(exchange, funder, onB)));
    }
    if (count > 0 && role.action() == TraderRole.Action.BUY && silverReserve.isEmpty()) {
      silverReserve = Optional.of(deployWithEther(onB -> new SilverReserve(exchange, funder, onB)));
    }
  }

  /** Bridges the funder's ether to rollup B, and then deploys contracts there. */
  private <T> T deployWithEther(Function<LocalBatch, T> deployment) {
    var funder = network.funder().address();
    var input = BridgeContract.send(exchange.b().chain(), Address.ZERO, RoutedPool.STOCK, funder);
    // Leave this xT out of the market's accounting, which recognizes executed legs by their test
    // token transfers. This xT moves only ether.
    sendAsFunder(
        exchange.a(),
        UnsignedCall.of(funder, exchange.bridge(), input).withValue(new Wei(RoutedPool.STOCK)),
        UnaryOperator.identity());
    var onB = fundersBatch(exchange.b());
    var deployed = deployment.apply(onB);
    mine(List.of(onB));
    return deployed;
  }

  /**
   * Sends an xT and waits for its inclusion. Retries, since the network may still be starting or
   * the simulation node may lag.
   */
  private void sendAsFunder(Exchange.Side home, UnsignedCall call, UnaryOperator<XtRequest> note) {
    var signer = new XtSigner(network.mailbox(), List.of(network.funder()), InstantSource.system());
    await(
        SETUP_TIMEOUT,
        POLL_INTERVAL,
        "the market's opening xT has not committed",
        () -> {
          try {
            var calls = Trader.xtOf(home.chain(), call);
            var xt = note.apply(signer.sign(calls, client.xts().prepare(calls)));
            client.waitFor(client.submit(xt), StatusName.INCLUDED, SETUP_TIMEOUT);
            awaitLeg(xt, exchange.a());
            awaitLeg(xt, exchange.b());
            return List.of();
          } catch (ApiException | XtException e) {
            return List.of(e.toString());
          }
        });
  }

  private static void awaitLeg(XtRequest xt, Exchange.Side side) {
    side.nodes().best().awaitSuccess(Keccak256.hash(xt.transactionsOn(side.chain()).getFirst()));
  }

  /** Adds liquidity to the Uniswap pool, and creates and funds the simulated users. */
  private void fund() {
    var batches = fundersBatches();
    exchange.fillPool(batches.get(1));
    crowd
        .users()
        .forEach((role, count) ->
            traders.addAll(newUsers(role, count, Exchange.etherFor(role), batches)));
    mine(batches);
  }

  private List<LocalBatch> fundersBatches() {
    return exchange.rollups().stream()
        .map(it -> LocalBatch.afterBlocks(it, network.funder()))
        .toList();
  }

  private LocalBatch fundersBatch(Exchange.Side side) {
    return LocalBatch.afterBlocks(side.nodes(), network.funder());
  }

  private List<Trader> newUsers(TraderRole role, int count, Wei ether, List<LocalBatch> batches) {
    var relayer =
        (role.orders() || role.opensOrders()) && count > 0
            ? Optional.of(client.relayer().terms())
            : Optional.<RelayerTerms>empty();
    var users = new ArrayList<Trader>();
    for (var i = 0; i < count; i++) {
      var user =
          new Trader(
              role,
              seeds.nextLong(),
              client,
              network.mailbox(),
              relayer,
              exchange,
              routedPool,
              silverReserve,
              sharedQuotes,
              bookkeeper,
              escrows);
      user.prepareClient();
      exchange.fund(role, user.key(), ether, batches);
      if (role.opensOrders()) {
        var funds =
            user.input().equals(Address.ZERO) ? ether.amount() : BigInteger.valueOf(Exchange.FUNDS);
        escrows.funded(user.key().address(), user.input(), funds);
      }
      users.add(user);
    }
    return users;
  }

  private void mine(List<LocalBatch> batches) {
    if (!batches.stream().allMatch(LocalBatch::offer)) {
      throw new IllegalStateException(
          "a rollup refuses the transactions of "
              + network.funder().address()
              + ". Does it have ether?");
    }
    batches.forEach(batch -> batch.awaitAll(SETUP_TIMEOUT));
  }

  /**
   * Deploys new tokens and a pool on a healthy network, and funds the users. Two xTs create the
   * wrapped tokens, and are included in the accounting. Trading does not start yet. The users trade
   * on the {@linkplain MarketNetwork#newestContracts newest contracts}.
   *
   * @param seed determines each user's amounts, directions and pauses, but not their interleaving
   * @throws IllegalStateException if Uniswap's packages are missing, a mempool rejects the funder's
   *     transactions, or no xT commits
   * @throws NodeException if a transaction fails or is not included
   */
  public static Market open(MarketNetwork network, Crowd crowd, long seed) {
    return open(network, network.newestContracts(), crowd, seed);
  }

  /** Opens a market on one version of the contracts, which both of its rollups must have. */
  public static Market open(MarketNetwork network, AppContracts contracts, Crowd crowd, long seed) {
    return new Market(network, contracts, crowd, seed);
  }

  /**
   * Creates and funds simulated users for {@link #arrive}, which needs a healthy network. A user in
   * the NEWCOMER role swaps only once; the others can swap again after 4 s.
   *
   * @throws NodeException if a transaction fails or is not included
   */
  public void addArrivingUsers(TraderRole role, int count) {
    deployFor(role, count);
    // A simulated NEWCOMER would fund its own wallet during the measurement. Avoid that by funding
    // the wallet now and giving the user the ordinary SWAPPER role.
    var actsAs = role == TraderRole.NEWCOMER ? TraderRole.SWAPPER : role.wallets();
    for (var left = count; left > 0; left -= FUNDING_BATCH_SIZE) {
      var batches = fundersBatches();
      var users =
          newUsers(actsAs, Math.min(left, FUNDING_BATCH_SIZE), Exchange.VISITORS_ETHER, batches);
      mine(batches);
      users.forEach(idleUsers(role)::add);
    }
  }

  /**
   * Starts open-loop user arrivals in addition to the {@link Crowd}, without blocking. If no user
   * from {@link #addArrivingUsers} is idle, the arrival is abandoned with {@code no idle user}.
   */
  public Wave arrive(ArrivalRate rate, Duration length) {
    return new Wave(
        rate.countIn(length),
        length,
        seeds,
        arrivals,
        (arrival, isWanted) -> visit(rate.role(), arrival, isWanted));
  }

  /** Makes users keep the transactions that open their on-chain orders until this time. */
  public void holdOrdersUntil(Instant time) {
    escrows.opensFrom = time;
  }

  private Trade visit(TraderRole role, Instant arrival, BooleanSupplier isWanted)
      throws InterruptedException {
    var user = idleUsers(role).take();
    if (user.isEmpty()) {
      return new Trade(
          role,
          false,
          arrival,
          Optional.empty(),
          arrival,
          Trade.Outcome.ABANDONED,
          Optional.empty(),
          0,
          0,
          List.of("no idle user"));
    }
    visitors.add(user.get());
    var trade =
        user.get()
            .tradeOnce(role == TraderRole.NEWCOMER ? TraderRole.SWAPPER : role, arrival, isWanted);
    visitors.remove(user.get());
    if (role != TraderRole.NEWCOMER) {
      idleUsers(role).release(user.get());
    }
    ended(trade);
    return trade;
  }

  private IdleUsers idleUsers(TraderRole role) {
    return idle.computeIfAbsent(role.wallets(), _ -> new IdleUsers());
  }

  /** Gives an account on rollup B enough test tokens for 10,000 sales to the Uniswap pool. */
  public LocalSale fundLocalSales(Address seller) {
    var onB = fundersBatch(exchange.b());
    var sale = exchange.fundLocalSales(onB, seller);
    mine(List.of(onB));
    return sale;
  }

  /** Deploys a contract that makes a cross-rollup view. */
  public Supplies deploySupplyReader() {
    var onA = fundersBatch(exchange.a());
    var reader =
        onA.create(
            MarketCode.own(
                "SupplyReader", exchange.router(), exchange.b().chain(), exchange.b().own()));
    mine(List.of(onA));
    return new Supplies(exchange.a().chain(), exchange.a().own(), reader, Exchange.ISSUE);
  }

  /** Starts all simulated users, or resumes them after {@link #stop} with their history intact. */
  public void start() {
    start(crowd);
  }

  /**
   * Lets only the given subset of the simulated users start new trades, with the pauses that it
   * specifies. Does not wait for the trades already in progress.
   */
  public void start(Crowd part) {
    stop.countDown();
    var signal = new CountDownLatch(1);
    stop = signal;
    var builder =
        Thread.ofVirtual().name("trader-", 0).uncaughtExceptionHandler((_, e) -> failures.add(e));
    var remaining = new HashMap<>(part.users());
    for (var trader : traders) {
      if (remaining.merge(trader.role(), -1, Integer::sum) >= 0) {
        var earlier = Optional.ofNullable(threads.get(trader));
        threads.put(trader, builder.start(() -> run(trader, earlier, part.pause(), signal)));
      }
    }
  }

  /**
   * Stops starting new trades, and waits for those in progress. Stop every {@link Wave} first.
   *
   * @param timeout should allow for xTs to expire (30 s), for orders (45 s), and for the refunds of
   *     on-chain orders (70 s and a block)
   * @throws IllegalStateException if a trade does not finish in time, or a user or listener threw
   */
  public void stop(Duration timeout) {
    stop.countDown();
    await(
        timeout,
        Duration.ofMillis(50),
        "trades have not finished",
        () ->
            Stream.concat(
                    visitors.stream(),
                    threads.entrySet().stream()
                        .filter(it -> it.getValue().isAlive())
                        .map(Map.Entry::getKey))
                .map(Trader::toString)
                .toList());
    if (!failures.isEmpty()) {
      throw new IllegalStateException("a user of the market has failed", failures.peek());
    }
  }

  /** Adds a callback that runs on a simulated user's thread after its trade commits. */
  public void onCommit(Consumer<Trade> listener) {
    listeners.add(listener);
  }

  /** Returns the addresses of the simulated users whose role matches. */
  public List<Address> users(Predicate<TraderRole> role) {
    return traders.stream()
        .filter(it -> role.test(it.role()))
        .map(it -> it.key().address())
        .toList();
  }

  /** Returns the finished cross-rollup trades, without any network request. */
  public List<Trade> trades() {
    return List.copyOf(trades);
  }

  /** Returns the ordinary swaps that the local traders have sent, without any network request. */
  public List<LocalSwap> localSwaps() {
    return traders.stream().flatMap(it -> it.localSwaps().stream()).toList();
  }

  /**
   * Reads xT statuses and token balances from the queue and the rollups. The reads are not atomic,
   * so they show transient faults while users trade.
   *
   * @throws ApiException if the queue is unavailable
   * @throws NodeException if all execution clients of a rollup are unavailable
   */
  public Books books() {
    return bookkeeper.read(trades(), routedPool.map(it -> it.books(historyOfB)), escrows.read());
  }

  /**
   * Waits, after the simulated users have stopped, until their token balances and xT outcomes are
   * consistent. Tolerates outages.
   *
   * @throws IllegalStateException on timeout, listing the {@link Books#faults}
   */
  public Books awaitBalancedBooks(Duration timeout) {
    var last = new AtomicReference<Books>();
    await(
        timeout,
        POLL_INTERVAL,
        "the books do not balance",
        () -> {
          try {
            var books = books();
            last.set(books);
            return books.faults();
          } catch (ApiException | NodeException e) {
            return List.of("they cannot be read: " + e.getMessage());
          }
        });
    return Objects.requireNonNull(last.get());
  }

  /**
   * Returns the fraction of rollup B's blocks that contain an ordinary (non-xT) swap, between the
   * first and the last such block.
   */
  public double shareOfBlocksWithLocalTrades() {
    var blocks = historyOfB.blocksWithPaymentsOf(users(TraderRole.LOCAL_TRADER::equals));
    return blocks.isEmpty() ? 0 : blocks.size() / (blocks.last() - blocks.first() + 1.0);
  }

  /** Interrupts the simulated users. Their pending xTs may still commit. */
  @Override
  public void close() {
    stop.countDown();
    threads.values().forEach(Thread::interrupt);
    arrivals.shutdownNow();
  }

  private void run(Trader trader, Optional<Thread> earlier, Duration pause, CountDownLatch signal) {
    try {
      if (earlier.isPresent()) {
        earlier.get().join();
      }
      trader.run(pause, signal, this::ended);
    } catch (InterruptedException _) {
      earlier.ifPresent(Thread::interrupt);
      Thread.currentThread().interrupt();
    }
  }

  private void ended(Trade trade) {
    trades.add(trade);
    if (trade.committed()) {
      listeners.forEach(listener -> listener.accept(trade));
    }
  }

  private static void await(
      Duration timeout, Duration pause, String complaint, Supplier<List<String>> obstacles) {
    var end = Instant.now().plus(timeout);
    for (var left = obstacles.get(); !left.isEmpty(); left = obstacles.get()) {
      if (Instant.now().isAfter(end) || Thread.currentThread().isInterrupted()) {
        var shown = left.stream().limit(FAULTS_SHOWN).collect(Collectors.joining("\n"));
        throw new IllegalStateException(
            "%s after %d s (%d in all):%n%s"
                .formatted(complaint, timeout.toSeconds(), left.size(), shown));
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }
}
