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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.RelayerTerms;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtSigner;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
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

  /** On-chain orders fail more often, so that faults also meet their refunds. */
  private static final int ONCHAIN_ORDERS_PER_FAILURE = 3;

  /** The relayer starts no fill in an order's last 30 seconds, so this leaves it a few attempts. */
  private static final Duration FAILING_ORDER_LIFETIME = Duration.ofSeconds(40);

  private static final Duration ONCHAIN_ORDER_LIFETIME = Duration.ofSeconds(70);

  /** Orders that are opened together wait behind each other. */
  private static final Duration HELD_ORDER_LIFETIME = Duration.ofMinutes(5);

  private static final long OPEN_GAS = 400_000;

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
  private final Optional<SilverReserve> silverReserve;
  private final SharedQuotes sharedQuotes;
  private final Bookkeeper books;
  private final Escrows escrows;
  private final Address account;
  private final Queue<LocalSwap> localSwaps = new ConcurrentLinkedQueue<>();
  private long swaps;
  private volatile Optional<OpenTrade> lastTrade = Optional.empty();

  /**
   * Creates an unfunded user. {@code relayer}, {@code routedPool} and {@code silverReserve} may be
   * absent unless its role uses them.
   */
  Trader(
      TraderRole role,
      long seed,
      SuperblockClient network,
      Address mailbox,
      Optional<RelayerTerms> relayer,
      Exchange exchange,
      Optional<RoutedPool> routedPool,
      Optional<SilverReserve> silverReserve,
      SharedQuotes sharedQuotes,
      Bookkeeper books,
      Escrows escrows) {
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
    this.account = exchange.accountOf(key.address());
    this.swaps = random.nextInt(SWAPS_PER_FAILURE);
    this.routedPool = routedPool;
    this.silverReserve = silverReserve;
    this.sharedQuotes = sharedQuotes;
    this.escrows = escrows;
  }

  TraderRole role() {
    return role;
  }

  SigningKey key() {
    return key;
  }

  /** Returns the token of rollup A that this user spends; the zero address stands for ether. */
  Address input() {
    return role.action() == TraderRole.Action.BUY ? Address.ZERO : exchange.a().own();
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

  /**
   * Makes one trade that should succeed. Its latency is measured from {@code arrival}.
   *
   * @param as this user's role, or one with the same {@linkplain TraderRole#wallets wallets}
   */
  Trade tradeOnce(TraderRole as, Instant arrival, BooleanSupplier isWanted)
      throws InterruptedException {
    swaps++;
    return send(nextAmount(), begin(as, false, arrival, isWanted));
  }

  /** Initializes the user's HTTP client ahead of time, to keep that out of measurements. */
  void prepareClient() {
    var _ = relayer.isPresent() ? network.relayer() : network.xts();
  }

  /** Makes one trade for the user's role. Returns empty if no cross-rollup trade was started. */
  private Optional<Trade> trade(BooleanSupplier isWanted) throws InterruptedException {
    var amount = nextAmount();
    return switch (role) {
      case MOVER, NONCE_THIEF, ONE_BLOCK -> Optional.of(move(amount, isWanted));
      case NEWCOMER -> {
        var wallet = newKey();
        var itsAccount = fund(wallet);
        yield itsAccount.isPresent()
            ? Optional.of(selfSign(wallet, itsAccount.get(), amount, beginNext(isWanted)))
            : Optional.empty();
      }
      case LOCAL_TRADER -> {
        swapLocally(random.nextBoolean(), amount);
        yield Optional.empty();
      }
      default -> Optional.of(send(amount, beginNext(isWanted)));
    };
  }

  private Trade send(long amount, OpenTrade trade) throws InterruptedException {
    return switch (role.signing()) {
      case KEY -> selfSign(key, account, amount, trade);
      case ORDER -> order(amount, trade);
      case WALLET -> sendSponsored(amount, trade);
      case ONCHAIN_ORDER ->
          trade.open(
              () -> signOpening(amount, trade.missesMinimum()), books::relayed, escrows::told);
    };
  }

  /** Returns the call of the bridge that this user's role makes. */
  private Intent intent(Address user, Address itsAccount, long amount, boolean mustFail) {
    var minimum = minimum(amount, mustFail);
    return switch (role.action()) {
      case MOVE -> exchange.move(amount, user);
      case SWAP -> exchange.swap(amount, minimum, itsAccount, user, List.of());
      case SWAP_AND_CALL ->
          exchange.swap(
              amount, minimum, itsAccount, user, List.of(exchange.callOfThirdRollup(itsAccount)));
      case ROUTE -> {
        // A user who pays for gas has the ether sent elsewhere, so that the books can count it.
        var receiver =
            role.orders() ? user : new Address(Words.hash("payee " + user).bytes().slice(0, 20));
        yield routedPool.orElseThrow().swap(amount, minimum, itsAccount, receiver);
      }
      case BUY -> silverReserve.orElseThrow().buy(amount, minimum, itsAccount, user);
      case LOCAL_SWAP -> throw new IllegalStateException("a local trader does not use the bridge");
    };
  }

  /**
   * Signs and submits an xT. A swap that is meant to fail is prepared with a reachable minimum
   * output and signed with a higher one, as if the price had fallen in between.
   */
  private Trade selfSign(SigningKey wallet, Address itsAccount, long amount, OpenTrade trade)
      throws InterruptedException {
    var user = wallet.address();
    var call =
        UnsignedCall.of(user, exchange.bridge(), intent(user, itsAccount, amount, false).input());
    var wasReused = new AtomicBoolean();
    Function<Function<UnsignedXt, PreparedXt>, XtRequest> sign =
        preparation -> {
          var calls = xtOf(exchange.a().chain(), call);
          var prepared = preparation.apply(calls);
          wasReused.set(prepared.reusesQuote());
          return books.signed(
              trade.missesMinimum() && prepared.wouldCommit()
                  ? signWithInput(prepared, wallet, intent(user, itsAccount, amount, true).input())
                  : signerOf(wallet).sign(calls, prepared));
        };
    if (!trade.role().sharesQuote()) {
      return trade.send(() -> sign.apply(network.xts()::prepare));
    }
    // As in the SDKs, a failed xT from a reused quote is simulated and sent once more.
    var sharedQuote = sharedQuotes.ofCalls(network);
    var first = trade.send(() -> sign.apply(sharedQuote::prepare));
    return first.outcome() == Trade.Outcome.FAILED && wasReused.get()
        ? trade.send(() -> sign.apply(sharedQuote::simulate))
        : first;
  }

  private Trade sendSponsored(long amount, OpenTrade trade) throws InterruptedException {
    var home = exchange.a().chain();
    var wallet = network.wallet(home);
    var user = key.address();
    var input = intent(user, account, amount, trade.missesMinimum()).input();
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

  /**
   * Has an order quoted, and then signs and posts it, as the TypeScript SDK does. An order that is
   * meant to fail skips the quote, so that the relayer gets to see it.
   */
  private Trade order(long amount, OpenTrade trade) throws InterruptedException {
    var user = key.address();
    var intent = intent(user, account, amount, trade.missesMinimum());
    var home = exchange.a();
    var spent = new Permit2.TokenPermissions(exchange.goldOn(home), BigInteger.valueOf(amount));
    var unsigned = unsigned(amount, intent);
    Supplier<OrderQuote> own = () -> network.relayer().quote(unsigned);
    Supplier<OrderQuote> quotes =
        trade.role().sharesQuote() ? () -> sharedQuotes.ofOrders(own) : own;
    return trade.relay(
        () -> {
          var quote = trade.missesMinimum() ? null : quotes.get().quote();
          books.ordered(user);
          var permit =
              new Permit2.Permit(
                  spent,
                  BigInteger.valueOf(swaps),
                  BigInteger.valueOf(Instant.now().plus(ORDER_LIFETIME).getEpochSecond()));
          var order = orderFor(intent, BigInteger.ZERO);
          return Permits.order(key, home.chain(), exchange.contracts().orders(), permit, order)
              .withQuote(quote);
        },
        books::relayed);
  }

  /**
   * Has an order quoted and signs the transaction that opens it. An order that is meant to fail is
   * quoted with a reachable minimum, as if the price had fallen in between.
   */
  private OpenTrade.Opening signOpening(long amount, boolean mustFail) {
    var user = key.address();
    var reachable = unsigned(amount, intent(user, account, amount, false));
    var quote = network.relayer().quote(reachable.asOnchain());
    var escrow = BigInteger.valueOf(amount).add(quote.fee());
    // A relayer that takes no fee in the token gets one anyway, so that the books see it paid.
    var refundFee =
        requireNonNull(quote.refundFee()).max(BigInteger.valueOf(amount / 100)).min(escrow);
    var order =
        new OrdersContract.OnchainOrder(
            input(),
            escrow,
            BigInteger.valueOf(swaps),
            deadlineOfOpening(mustFail).getEpochSecond(),
            refundFee,
            orderFor(intent(user, account, amount, mustFail), quote.fee()));
    var opening = LocalBatch.afterBlocks(exchange.a().nodes(), key);
    var value = input().equals(Address.ZERO) ? new Wei(escrow) : Wei.ZERO;
    opening.call(exchange.contracts().orders(), value, OrdersContract.open(order), OPEN_GAS);
    books.ordered(user);
    return new OpenTrade.Opening(
        opening, escrows.signed(user, order, opening.lastHash(), mustFail), escrows.opensFrom);
  }

  private Instant deadlineOfOpening(boolean mustFail) {
    var now = Instant.now();
    return escrows.opensFrom.isAfter(now)
        ? escrows.opensFrom.plus(HELD_ORDER_LIFETIME)
        : now.plus(mustFail ? FAILING_ORDER_LIFETIME : ONCHAIN_ORDER_LIFETIME);
  }

  private UnsignedOrder unsigned(long amount, Intent intent) {
    return new UnsignedOrder(
        exchange.a().chain(),
        key.address(),
        input(),
        BigInteger.valueOf(amount),
        exchange.bridge(),
        intent.input(),
        exchange.contracts().orders());
  }

  private OrdersContract.Order orderFor(Intent intent, BigInteger fee) {
    return new OrdersContract.Order(
        exchange.bridge(),
        intent.input(),
        intent.receiver(),
        intent.chain(),
        intent.token(),
        BigInteger.valueOf(intent.minimum()),
        relayer.orElseThrow().address(),
        fee);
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
        begin(role, false, Instant.now(), isWanted)
            .send(() -> {
              var calls = xtOf(from.chain(), call);
              return books.signed(signerOf(key).sign(calls, network.xts().prepare(calls)));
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

  private OpenTrade beginNext(BooleanSupplier isWanted) {
    var perFailure = role.opensOrders() ? ONCHAIN_ORDERS_PER_FAILURE : SWAPS_PER_FAILURE;
    return begin(role, ++swaps % perFailure == 0 && role.swaps(), Instant.now(), isWanted);
  }

  private OpenTrade begin(
      TraderRole as, boolean missesMinimum, Instant sentAt, BooleanSupplier isWanted) {
    var trade = new OpenTrade(network, as, missesMinimum, sentAt, isWanted);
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
