package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.ReusableQuote;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.market.Permits;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Fails if a user's request causes more JSON-RPC calls than it does today. See docs/performance.md,
 * "Where a swap's time goes".
 */
@Timeout(300)
@WholeNetwork
class RoundTripsIT {

  private static final Address USER = Accounts.user(4).address();
  private static final Address TOKEN = RollupView.CONTRACTS.token();

  private static final String SIMULATIONS = "superblock_queue_(quote_rounds|solo_simulations).*";

  /**
   * The calls that follow the clock, so that a slow request always overlaps some. The relayer polls
   * for blocks and logs four times a second, and the queue asks for each block's announcement.
   */
  private static final String PERIODIC = "eth_getBlockByNumber|eth_getLogs|superblock_getNextBlock";

  private static final String EXCHANGES =
      "(?!.*:(%s)\").*(node=\"sequencer-|\"forwarded[^\"]*\",node=\"l2).*".formatted(PERIODIC);

  private final TestDevnet network;
  private final SuperblockClient client;

  /**
   * The work for one request.
   *
   * @param simulations the executions of a leg for a quote, and the solo simulations of an xT
   * @param exchanges the queue's calls to sequencers, and the calls that those forward to their
   *     execution clients
   */
  private record Work(long simulations, long exchanges) {}

  RoundTripsIT(TestDevnet network) {
    this.network = network;
    this.client = network.console();
  }

  @Test
  void aQuoteWithKeys() {
    var transfer = TokenContract.crosschainTransfer(B, USER, BigInteger.ONE);
    var calls = UnsignedXt.of(A, UnsignedCall.of(USER, TOKEN, transfer));

    assertAtMost(
        new Work(5, 22), () -> assertThat(client.xts().prepare(calls).wouldCommit()).isTrue());
  }

  @Test
  void aReusedQuote() {
    var transfer = TokenContract.crosschainTransfer(B, USER, BigInteger.ONE);
    var calls = UnsignedXt.of(A, UnsignedCall.of(USER, TOKEN, transfer));
    var quote = new ReusableQuote(client);
    quote.simulate(calls);

    assertAtMost(new Work(0, 6), () -> assertThat(quote.prepare(calls).wouldCommit()).isTrue());
  }

  @Test
  void anOrderWithAQuoteIsNotSimulated() {
    var token = new TokenPair(network, Accounts.user(4), TokenPair.SUPPLY);
    var user = token.newUser(500);
    token.relay(token.order(user, 0, 1, 1));
    var quote = token.quoteOrder(user);
    var nonces = new AtomicLong();
    // The relayer simulates all orders of a caller whose xT has just failed in another test.
    var app = client.withApiKey("an app with quotes");

    assertSimulations(
        0,
        () -> {
          var order = token.laterOrder(user, nonces.incrementAndGet(), 2, 2, quote);
          network.waitFor(app.relay(order), StatusName.INCLUDED);
        });
    assertThat(token.balance(B, user.address())).isEqualTo(1 + 2 * nonces.get());
  }

  @Test
  void theQuotedFeeOfAnOrderCoversAnXtWithoutASimulation() {
    var user = Accounts.user(4);
    var allowance = TokenContract.approve(Permit2.ADDRESS, BigInteger.TEN.pow(24));
    var _ = user.transact(client.rollup(A), Optional.of(TOKEN), allowance, 100_000);
    var transfer = TokenPair.transferTo(B, USER, 1);
    var app = client.withApiKey("an app that pays fees");
    var terms = app.relayer().terms();
    var quote =
        app.relayer()
            .quote(new UnsignedOrder(A, USER, TOKEN, BigInteger.ONE, TOKEN, transfer, null));
    var spent = new Permit2.TokenPermissions(TOKEN, quote.fee().add(BigInteger.ONE));
    var order =
        new OrdersContract.Order(
            TOKEN, transfer, USER, B, TOKEN, BigInteger.ONE, terms.address(), quote.fee());
    var nonces = new AtomicLong(1L << 40);

    assertThat(quote.fee()).isPositive();
    assertSimulations(
        0,
        () -> {
          var permit =
              new Permit2.Permit(
                  spent,
                  BigInteger.valueOf(nonces.incrementAndGet()),
                  BigInteger.valueOf(Integer.MAX_VALUE));
          var signed = Permits.order(user.signingKey(), A, terms.orders(), permit, order);
          network.waitFor(app.relay(signed.withQuote(quote.quote())), StatusName.INCLUDED);
        });
  }

  @Test
  void aSponsoredTransactionIsSimulatedOnlyForItsEstimate() {
    var token = new TokenPair(network, Accounts.user(4), TokenPair.SUPPLY);
    var user = token.newWallet(500);
    var wallet = new NodeClient(client.walletRpcUrl(A));
    var transfer = TokenPair.transferTo(B, user.address(), 1);
    var nonces = new AtomicLong();

    assertSimulations(
        5,
        () -> {
          var gas = wallet.estimate(user.address(), token.on(A), transfer);
          var nonce = nonces.getAndIncrement();
          wallet.send(user.sign(A, nonce, Optional.of(token.on(A)), transfer, gas));
          Await.within(LIMIT).until(() -> token.balance(B, user.address()), it -> it > nonce);
          Await.within(LIMIT).until(() -> wallet.minedNonce(user.address()), it -> it > nonce);
        });
  }

  @Test
  void theQuoteOfAnOrder() {
    var bridge = BridgeContract.address(ChainSetup.ON_ROLLUPS.mailbox());
    var move = BridgeContract.send(B, TOKEN, BigInteger.ONE, USER);
    var order = new UnsignedOrder(A, USER, TOKEN, BigInteger.ONE, bridge, move, null);
    // A token's first transfer needs one more simulation, because it also deploys the wrapper.
    var approve = UnsignedCall.of(USER, TOKEN, TokenContract.approve(bridge, BigInteger.ONE));
    var leg = new UnsignedLeg(A, List.of(approve, UnsignedCall.of(USER, bridge, move)));
    var first = new UnsignedXt(List.of(leg), null, USER);
    var signer = TestDevnet.signerOf(Accounts.user(4));
    network.finalized(client.send(first, signer));

    assertAtMost(new Work(5, 30), () -> client.relayer().quote(order));
  }

  @Test
  void crossRollupViews() {
    var owner = Accounts.user(4);
    var feed = RemoteFeed.deploy(network, new TokenPair(network, owner, 500), owner);
    var wallet = client.wallet(A);
    var one =
        Map.of(
            "to", feed.reader().toString(), "data", feed.read(feed.reader(), 4).data().toString());

    assertAtMost(new Work(3, 9), () -> wallet.call("eth_call", one, "latest"));
    assertSimulations(
        3, () -> wallet.call("eth_call", feed.batch(feed.reader(), 4, 5, 6), "latest"));
  }

  @Test
  void theAdmissionOfASignedXt() {
    assertAtMost(new Work(0, 2), refusedAdmission());
  }

  /** One after the other, these would take 64 exchanges and 160 statements. */
  @Test
  void admissionsAtTheSameTimeShareTheirReadsAndStatements() {
    var admission = refusedAdmission();

    assertAtMost(
        new Work(0, 16),
        () -> {
          var before = statementsOfTheQueue();
          Stream.generate(() -> CompletableFuture.runAsync(admission, Thread::startVirtualThread))
              .limit(32)
              .toList()
              .forEach(CompletableFuture::join);
          assertThat(statementsOfTheQueue() - before).as("statements").isBetween(1L, 48L);
        });
  }

  /** The xT is refused for its funds, so that no planning mixes with the calls of its admission. */
  private Runnable refusedAdmission() {
    var key = DevKey.named("a signer without ether").signingKey();
    var fee = Wei.of(1_000_000_000_000L);
    var call = Transaction.call(0, 100_000, fee, fee, USER, Bytes.EMPTY);
    var xt = network.demos().newXt().add(A, key, call).add(B, key, call).sign();
    return () ->
        assertThat(Refusals.of(() -> client.submit(xt)).orElseThrow().detail())
            .contains("has 0 wei");
  }

  private long statementsOfTheQueue() {
    var queue = Stream.of(network.devnet().endpoints().xtQueueService());
    return sum(countersOf(queue, "spring_data_repository_invocations_seconds"), ".*");
  }

  private void assertSimulations(long count, Runnable request) {
    assertAtMost(new Work(count, Long.MAX_VALUE), request);
  }

  /**
   * Repeats the request until one run stays within the bound. The reads that services repeat every
   * few seconds only add calls, so no run passes if the request itself needs more.
   */
  private void assertAtMost(Work bound, Runnable request) {
    Await.within(LIMIT)
        .untilAsserted(() -> {
          var before = counters();
          request.run();
          var added = counters();
          before.forEach((series, count) -> added.merge(series, -count, Long::sum));
          added.values().removeIf(count -> count == 0);
          assertThat(sum(added, SIMULATIONS)).as("simulations").isEqualTo(bound.simulations());
          assertThat(sum(added, EXCHANGES))
              .as("exchanges among %s", added)
              .isBetween(1L, bound.exchanges());
        });
  }

  /** Reads the counters of the queue and the sequencers, by their names and labels. */
  private Map<String, Long> counters() {
    var endpoints = network.devnet().endpoints();
    return countersOf(
        Stream.concat(
            Stream.of(endpoints.xtQueueService()), endpoints.sequencers().values().stream()),
        "superblock_queue_quote_rounds,superblock_queue_solo_simulations,superblock_rpc_calls_seconds");
  }

  private static Map<String, Long> countersOf(Stream<URI> services, String names) {
    var path = "/actuator/prometheus?includedNames=" + names;
    return services
        .flatMap(service -> new RunningService(service).raw().get(path).text().lines())
        .filter(line -> line.matches("\\w+_(count|total)\\b.*"))
        .collect(
            Collectors.toMap(
                line -> line.substring(0, line.lastIndexOf(' ')),
                line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))),
                Long::sum,
                TreeMap::new));
  }

  private static long sum(Map<String, Long> counters, String pattern) {
    return counters.entrySet().stream()
        .filter(it -> it.getKey().matches(pattern))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }
}
