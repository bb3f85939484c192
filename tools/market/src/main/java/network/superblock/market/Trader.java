package network.superblock.market;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.RelayerTerms;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtSigner;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.XtRequest;

/**
 * One simulated user. It does not cache nonces, so it recovers from any outage or reorg. Not
 * thread-safe.
 */
final class Trader {

  private static final Duration XT_LIFETIME = Duration.ofSeconds(30);

  /** Swap orders live longer than xTs, as the relayer rejects orders that expire soon. */
  private static final Duration ORDER_LIFETIME = XT_LIFETIME.plus(ApiLimits.MIN_ORDER_LIFETIME);

  private static final Duration BETWEEN_LOCAL_TRADES = Duration.ofMillis(500);
  private static final Duration AFTER_A_FAILURE = Duration.ofSeconds(1);
  private static final Duration FUNDING_TIMEOUT = Duration.ofSeconds(10);

  /** Caps a simulated user's pending mempool transactions, in case the rollup stalls. */
  private static final int MAX_PENDING = 10;

  private static final int SWAPS_PER_FAILURE = 10;

  /** The tip of a sponsored transaction: the minimum for which geth would mine it outside an xT. */
  private static final Wei SPONSORED_TIP = Wei.of(1_000_000);

  private final TraderRole role;
  private final Random random;
  private final SigningKey key;
  private final SuperblockClient network;
  private final Address mailbox;
  private final Optional<RelayerTerms> relayer;
  private final Exchange exchange;
  private final Optional<RoutedPool> routedPool;
  private final Bookkeeper books;
  private final XtSigner signer;
  private final Address account;
  private final Queue<LocalSwap> localSwaps = new ConcurrentLinkedQueue<>();
  private long swaps;
  private volatile Optional<OpenTrade> lastTrade = Optional.empty();

  /**
   * Creates an unfunded user. {@code relayer} and {@code routedPool} are present only for the roles
   * that use them.
   */
  Trader(
      TraderRole role,
      long seed,
      SuperblockClient network,
      Address mailbox,
      Optional<RelayerTerms> relayer,
      Exchange exchange,
      Optional<RoutedPool> routedPool,
      Bookkeeper books) {
    this.role = role;
    this.random = new Random(seed);

    this.mailbox = mailbox;
    this.relayer = relayer;
    this.exchange = exchange;
    this.books = books;
    this.key = newKey();
    // Give each simulated user its own API key, and so its own rate limits. A devnet accepts any
    // key.
    this.network = network.withApiKey(key.address().toString());
    this.signer = signerOf(key);
    this.account = exchange.accountOf(key.address());
    this.swaps = random.nextInt(SWAPS_PER_FAILURE);
    this.routedPool = routedPool;
    routedPool.ifPresent(pool -> pool.add(key.address(), account));
  }

  TraderRole role() {
    return role;
  }

  SigningKey key() {
    return key;
  }

  /** Lists the ordinary swaps that a mempool has accepted from this user. Thread-safe. */
  List<LocalSwap> localSwaps() {
    return List.copyOf(localSwaps);
  }

  /** Trades until the {@code stop} latch is released, calling {@code onEnd} after each trade. */
  void run(Duration meanPause, CountDownLatch stop, Consumer<Trade> onEnd)
      throws InterruptedException {
    Duration pause;
    do {
      pause = Duration.ofMillis(random.nextLong(2 * meanPause.toMillis() + 1));
      var trade = trade(() -> stop.getCount() > 0);
      trade.ifPresent(onEnd);
      if (role == TraderRole.LOCAL_TRADER) {
        pause = BETWEEN_LOCAL_TRADES;
      } else if (trade.filter(it -> it.committed() || it.missesMinimum()).isEmpty()) {
        pause = pause.plus(AFTER_A_FAILURE);
      }
    } while (!stop.await(pause.toMillis(), TimeUnit.MILLISECONDS));
  }

  /** Makes one swap that should succeed. Its latency is measured from {@code arrival}. */
  Trade swapOnce(Instant arrival, BooleanSupplier isWanted) throws InterruptedException {
    swaps++;
    var trade = begin(false, arrival, isWanted);
    return relayer.isPresent()
        ? order(nextAmount(), trade)
        : swap(key, signer, account, nextAmount(), trade);
  }

  /** Initializes the user's HTTP client ahead of time, to keep that out of measurements. */
  void prepareClient() {
    var _ = relayer.isPresent() ? network.relayer() : network.xts();
  }

  /** Makes one trade for the user's role. Returns empty if no cross-rollup trade was started. */
  private Optional<Trade> trade(BooleanSupplier isWanted) throws InterruptedException {
    var amount = nextAmount();
    return switch (role) {
      case SWAPPER -> Optional.of(swap(key, signer, account, amount, beginSwap(isWanted)));
      case RELAYED_SWAPPER, ROUTED_SWAPPER -> Optional.of(order(amount, beginSwap(isWanted)));
      case SPONSORED_SWAPPER -> Optional.of(swapSponsored(amount, beginSwap(isWanted)));
      case MOVER, NONCE_THIEF, ONE_BLOCK -> Optional.of(move(amount, isWanted));
      case NEWCOMER -> {
        var wallet = newKey();
        var itsExecutor = fund(wallet);
        yield itsExecutor.isPresent()
            ? Optional.of(
                swap(wallet, signerOf(wallet), itsExecutor.get(), amount, beginSwap(isWanted)))
            : Optional.empty();
      }
      case LOCAL_TRADER -> {
        swapLocally(random.nextBoolean(), amount);
        yield Optional.empty();
      }
    };
  }

  /**
   * Makes one swap. A swap that is meant to fail is prepared with a reachable minimum output and
   * signed with a higher one, as if the price had fallen in between.
   */
  private Trade swap(
      SigningKey wallet, XtSigner itsSigner, Address itsExecutor, long amount, OpenTrade trade)
      throws InterruptedException {
    var mustFail = trade.missesMinimum();
    var user = wallet.address();
    var quoted =
        UnsignedCall.of(
            user,
            exchange.bridge(),
            exchange.swap(amount, minimum(amount, false), itsExecutor, user));
    return trade.send(() -> {
      var calls = xtOf(exchange.a().chain(), quoted);
      var prepared = network.xts().prepare(calls);
      return books.signed(
          mustFail && prepared.wouldCommit()
              ? signWithInput(
                  prepared, wallet, exchange.swap(amount, minimum(amount, true), itsExecutor, user))
              : itsSigner.sign(calls, prepared));
    });
  }

  private Trade swapSponsored(long amount, OpenTrade trade) throws InterruptedException {
    var home = exchange.a().chain();
    var wallet = new NodeClient(network.walletRpcUrl(home));
    var user = key.address();
    var input = exchange.swap(amount, minimum(amount, trade.missesMinimum()), account, user);
    return trade.sendSponsored(
        wallet,
        () -> {
          var gas = wallet.estimate(user, exchange.bridge(), input);
          var body =
              Transaction.call(
                  wallet.minedNonce(user),
                  gas,
                  wallet.gasPrice().times(2).plus(SPONSORED_TIP),
                  SPONSORED_TIP,
                  exchange.bridge(),
                  input);
          return books.sponsoredTx(SignedTransaction.sign(body, key, home));
        });
  }

  private Trade order(long amount, OpenTrade trade) throws InterruptedException {
    var minimum = minimum(amount, trade.missesMinimum());
    var terms = relayer.orElseThrow();
    var home = exchange.a();
    var permit =
        new Permit2.Permit(
            new Permit2.TokenPermissions(exchange.goldOn(home), BigInteger.valueOf(amount)),
            BigInteger.valueOf(swaps),
            BigInteger.valueOf(Instant.now().plus(ORDER_LIFETIME).getEpochSecond()));
    var order =
        new OrdersContract.Order(
            exchange.bridge(),
            routedPool
                .map(pool -> pool.swap(amount, minimum, key.address()))
                .orElseGet(() -> exchange.swap(amount, minimum, account, key.address())),
            key.address(),
            home.chain(),
            routedPool.isPresent() ? Address.ZERO : exchange.silverOn(home),
            BigInteger.valueOf(minimum),
            terms.address(),
            BigInteger.ZERO);
    var signed = Permits.order(key, home.chain(), terms.orders(), permit, order);
    books.ordered(key.address());
    return trade.relay(signed, books::relayed);
  }

  private Trade move(long amount, BooleanSupplier isWanted) throws InterruptedException {
    var sides = List.of(exchange.a(), exchange.b());
    var way = random.nextBoolean() ? sides : sides.reversed();
    var from = way.getFirst();
    var user = key.address();
    var call =
        role == TraderRole.ONE_BLOCK
            ? UnsignedCall.of(user, from.oneBlockTransfer(), Words.call("move(uint256)", amount))
            : UnsignedCall.of(
                user,
                exchange.bridge(),
                BridgeContract.send(
                    way.getLast().chain(),
                    exchange.goldOn(from),
                    BigInteger.valueOf(amount),
                    user));
    var trade =
        begin(false, Instant.now(), isWanted)
            .send(() -> {
              var calls = xtOf(from.chain(), call);
              return books.signed(signer.sign(calls, network.xts().prepare(calls)));
            });
    if (role == TraderRole.NONCE_THIEF && trade.committed()) {
      var xt = books.requestOf(trade.xt().orElseThrow());
      way.forEach(side -> side.nodes().offerNonceOf(xt, key));
    }
    return trade;
  }

  /**
   * Funds a new wallet, and returns the proxy contract through which the bridge makes calls for it.
   * Returns empty if funding failed.
   */
  private Optional<Address> fund(SigningKey wallet) {
    try {
      var onA = new LocalBatch(exchange.a().nodes(), key);
      var onB = new LocalBatch(exchange.b().nodes(), key);
      exchange.fundOneSwap(wallet, onA, onB);
      if (!onA.offer() || !onB.offer()) {
        return Optional.empty();
      }
      onA.awaitLast(FUNDING_TIMEOUT);
      onB.awaitLast(FUNDING_TIMEOUT);
      return Optional.of(exchange.accountOf(wallet.address()));
    } catch (NodeException _) {
      return Optional.empty();
    }
  }

  private void swapLocally(boolean sellsGold, long amount) {
    var nodes = exchange.b().nodes();
    try {
      var node = nodes.best();
      var nonce = node.nextNonce(key.address());
      if (nonce - node.minedNonce(key.address()) < MAX_PENDING) {
        var batch = new LocalBatch(nodes, key, nonce);
        exchange.swapLocally(batch, key.address(), sellsGold, amount);
        var sentAt = Instant.now();
        if (batch.offer()) {
          localSwaps.add(new LocalSwap(sentAt, batch.lastHash()));
        }
      }
    } catch (NodeException _) {
      // Skip this simulated trade, because the execution client is down.
    }
  }

  /** Signs a prepared swap, replacing the calldata of its leg on rollup A. */
  private XtRequest signWithInput(PreparedXt prepared, SigningKey wallet, Bytes input) {
    var binding = requireNonNull(prepared.binding());
    var xt =
        new XtBuilder(
            new NetworkId(binding.networkId()), mailbox, Instant.ofEpochSecond(binding.deadline()));
    for (var leg : requireNonNull(prepared.legs())) {
      var call = leg.transactions().getFirst();
      var body =
          Transaction.call(
              call.nonce(),
              requireNonNull(call.gas()),
              Wei.of(call.maxFeePerGas()),
              Wei.of(call.maxPriorityFeePerGas()),
              Address.fromHex(requireNonNull(call.to())),
              leg.chainId().equals(exchange.a().chain()) ? input : call.data());
      xt.add(leg.chainId(), wallet, body);
    }
    return xt.sign();
  }

  private long nextAmount() {
    return random.nextLong(Exchange.LARGEST_TRADE / 10, Exchange.LARGEST_TRADE);
  }

  private OpenTrade beginSwap(BooleanSupplier isWanted) {
    return begin(++swaps % SWAPS_PER_FAILURE == 0, Instant.now(), isWanted);
  }

  private OpenTrade begin(boolean missesMinimum, Instant sentAt, BooleanSupplier isWanted) {
    var trade = new OpenTrade(network, role, missesMinimum, sentAt, isWanted);
    lastTrade = Optional.of(trade);
    return trade;
  }

  /** Derives a user's key, salted with a token address so that runs with one seed share no keys. */
  private SigningKey newKey() {
    return SigningKey.fromHex(Words.hash(exchange.a().own() + " " + random.nextLong()).toString());
  }

  private XtSigner signerOf(SigningKey wallet) {
    return new XtSigner(mailbox, List.of(wallet), InstantSource.system());
  }

  /**
   * Returns a swap's minimum output, given a price of about 1:1. It is 98 % of the input, or 102 %
   * if the swap is meant to fail.
   */
  private static long minimum(long amount, boolean mustFail) {
    return amount * (mustFail ? 102 : 98) / 100;
  }

  static UnsignedXt xtOf(ChainId chain, UnsignedCall call) {
    var deadline = Instant.now().plus(XT_LIFETIME).getEpochSecond();
    return new UnsignedXt(List.of(new UnsignedLeg(chain, List.of(call))), deadline, call.from());
  }

  @Override
  public String toString() {
    return role + " " + key.address() + lastTrade.map(trade -> " with " + trade).orElse("");
  }
}
