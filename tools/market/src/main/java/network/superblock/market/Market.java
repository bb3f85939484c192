package network.superblock.market;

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
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.superblock.api.order.RelayerTerms;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.client.XtSigner;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;

/**
 * Lets a {@link Crowd} trade across two rollups, and keeps its books. The users outlast an outage
 * of any process. One thread starts and stops the market; any thread may read it.
 *
 * {@snippet :
 * try (var market = Market.open(network, Crowd.of(4), seed)) {
 *   market.start();
 *   // Measure the network, or break it.
 *   market.stop(patience);
 *   var books = market.awaitBalancedBooks(patience);
 * }
 * }
 */
public final class Market implements AutoCloseable {

  private static final Duration TO_OPEN = Duration.ofMinutes(1);
  private static final Duration BETWEEN_READINGS = Duration.ofMillis(500);
  private static final int FAULTS_SHOWN = 20;

  private final Crowd crowd;
  private final Bookkeeper bookkeeper;
  private final TokenHistory historyOfB;
  private final List<Trader> traders = new ArrayList<>();
  private final List<Address> localTraders = new ArrayList<>();
  private final Map<Trader, Thread> threads = new LinkedHashMap<>();
  private final Queue<Trade> trades = new ConcurrentLinkedQueue<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final List<Consumer<Trade>> listeners = new CopyOnWriteArrayList<>();
  private CountDownLatch stop = new CountDownLatch(0);

  private Market(MarketNetwork network, Crowd crowd, long seed) {
    var client = new SuperblockClient(network.address());
    var rollups =
        network.nodes().entrySet().stream()
            .map(it -> new RollupNodes(it.getKey(), it.getValue()))
            .toList();
    var onA = new LocalBatch(rollups.get(0), network.funder());
    var onB = new LocalBatch(rollups.get(1), network.funder());
    var exchange = Exchange.deploy(network.mailbox(), onA, onB);
    var historyOfA = new TokenHistory(exchange, exchange.a());
    this.historyOfB = new TokenHistory(exchange, exchange.b());
    this.bookkeeper =
        new Bookkeeper(
            client.xts(),
            Map.of(exchange.a().chain(), historyOfA, exchange.b().chain(), historyOfB));
    this.crowd = crowd;
    mine(network.funder(), onA, onB);
    sendStock(network, client, exchange, exchange.a());
    sendStock(network, client, exchange, exchange.b());
    fund(network, client, exchange, seed);
  }

  /**
   * Makes the wrapper of a rollup's token. A new network or a late planning node may need several
   * tries.
   */
  private void sendStock(
      MarketNetwork network, SuperblockClient client, Exchange exchange, Exchange.Side home) {
    var funder = network.funder().address();
    var signer = new XtSigner(network.mailbox(), List.of(network.funder()), InstantSource.system());
    var input =
        BridgeContract.send(exchange.peerOf(home).chain(), home.own(), Exchange.STOCK, funder);
    var call = UnsignedCall.of(funder, exchange.bridge(), input);
    await(
        TO_OPEN,
        BETWEEN_READINGS,
        "the market's opening xT has not committed",
        () -> {
          try {
            var calls = Trader.xtOf(home.chain(), call);
            var xt = bookkeeper.signed(signer.sign(calls, client.xts().prepare(calls)));
            client.waitFor(client.submit(xt), StatusName.INCLUDED, TO_OPEN);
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

  /** Fills the pool, and makes the users. */
  private void fund(MarketNetwork network, SuperblockClient client, Exchange exchange, long seed) {
    var onA = LocalBatch.afterBlocks(exchange.a().nodes(), network.funder());
    var onB = LocalBatch.afterBlocks(exchange.b().nodes(), network.funder());
    exchange.fillPool(onB);
    var seeds = new Random(seed);
    crowd
        .users()
        .forEach((role, count) -> {
          var relayer =
              role == TraderRole.RELAYED_SWAPPER && count > 0
                  ? Optional.of(client.relayer().terms())
                  : Optional.<RelayerTerms>empty();
          for (var i = 0; i < count; i++) {
            var trader =
                new Trader(
                    role,
                    seeds.nextLong(),
                    client,
                    network.mailbox(),
                    relayer,
                    exchange,
                    bookkeeper);
            exchange.fund(role, trader.key(), onA, onB);
            traders.add(trader);
            if (role == TraderRole.LOCAL_TRADER) {
              localTraders.add(trader.key().address());
            }
          }
        });
    mine(network.funder(), onA, onB);
  }

  private static void mine(SigningKey funder, LocalBatch onA, LocalBatch onB) {
    if (!onA.offer() || !onB.offer()) {
      throw new IllegalStateException(
          "a rollup refuses the transactions of " + funder.address() + ". Has it ether?");
    }
    onA.awaitAll(TO_OPEN);
    onB.awaitAll(TO_OPEN);
  }

  /**
   * Deploys new tokens and a new pool on a healthy network, and funds the users. Two xTs make the
   * wrappers, and the books hold them too. Nobody trades yet.
   *
   * @param seed fixes each user's amounts, directions and pauses, but not how their trades
   *     interleave
   * @throws IllegalStateException if Uniswap's packages are missing, a mempool refuses the funder,
   *     or no xT commits
   * @throws NodeException if a transaction fails or gets no block
   */
  public static Market open(MarketNetwork network, Crowd crowd, long seed) {
    return new Market(network, crowd, seed);
  }

  /** Lets all users trade. It may follow {@link #stop}, and the books then go on. */
  public void start() {
    start(crowd);
  }

  /**
   * Lets only this part of the market's crowd trade from now on, with the part's pause. Open trades
   * go on to their end, and this call does not wait for them.
   */
  public void start(Crowd part) {
    stop.countDown();
    var signal = new CountDownLatch(1);
    stop = signal;
    var builder =
        Thread.ofVirtual().name("trader-", 0).uncaughtExceptionHandler((_, e) -> failures.add(e));
    var places = new HashMap<>(part.users());
    for (var trader : traders) {
      if (places.merge(trader.role(), -1, Integer::sum) >= 0) {
        var earlier = Optional.ofNullable(threads.get(trader));
        threads.put(trader, builder.start(() -> run(trader, earlier, part.pause(), signal)));
      }
    }
  }

  /**
   * Lets no trade begin, and waits for the end of the open ones. An xT lives for 30 s and an order
   * for 45 s.
   *
   * @throws IllegalStateException if a trade has no end in time, or a user or a listener has thrown
   */
  public void stop(Duration patience) {
    stop.countDown();
    await(
        patience,
        Duration.ofMillis(50),
        "trades have no end",
        () ->
            threads.entrySet().stream()
                .filter(it -> it.getValue().isAlive())
                .map(it -> it.getKey().toString())
                .toList());
    if (!failures.isEmpty()) {
      throw new IllegalStateException("a user of the market has failed", failures.peek());
    }
  }

  /**
   * Calls a listener on the user's thread after each commit, when a greedy user has done its deed.
   */
  public void onCommit(Consumer<Trade> listener) {
    listeners.add(listener);
  }

  /** Lists the trades that have ended, without those of local traders. It asks nobody. */
  public List<Trade> trades() {
    return List.copyOf(trades);
  }

  /**
   * Asks the queue and the rollups. While users trade, the answers are of different moments and
   * show faults that pass.
   *
   * @throws ApiException if the queue is away
   * @throws NodeException if all clients of a rollup are away
   */
  public Books books() {
    return bookkeeper.read(trades());
  }

  /**
   * Reads the books of a stopped market until they have no {@link Books#faults}. It outlasts
   * outages.
   *
   * @throws IllegalStateException with the faults, if the time runs out first
   */
  public Books awaitBalancedBooks(Duration patience) {
    var last = new AtomicReference<Books>();
    await(
        patience,
        BETWEEN_READINGS,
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
   * Returns the share, from 0 to 1, of B's blocks from the first local trade to the last that hold
   * one.
   */
  public double shareOfBlocksWithLocalTrades() {
    var blocks = historyOfB.blocksWithPaymentsOf(localTraders);
    return blocks.isEmpty() ? 0 : blocks.size() / (blocks.last() - blocks.first() + 1.0);
  }

  /** Interrupts the users. Their open xTs may still commit. */
  @Override
  public void close() {
    stop.countDown();
    threads.values().forEach(Thread::interrupt);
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
      Duration patience, Duration pause, String complaint, Supplier<List<String>> obstacles) {
    var end = Instant.now().plus(patience);
    for (var left = obstacles.get(); !left.isEmpty(); left = obstacles.get()) {
      if (Instant.now().isAfter(end) || Thread.currentThread().isInterrupted()) {
        var shown = left.stream().limit(FAULTS_SHOWN).collect(Collectors.joining("\n"));
        throw new IllegalStateException(
            "%s after %d s (%d in all):%n%s"
                .formatted(complaint, patience.toSeconds(), left.size(), shown));
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }
}
