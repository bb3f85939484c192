package network.superblock.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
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
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.market.Permits;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.queue.StatusName;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationPurpose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.web3j.crypto.Hash;

/**
 * Fails if a user's request causes more JSON-RPC calls than it does today. Each test has its own
 * API key, and counts the calls that the services trace for it. See docs/performance.md, "Where a
 * swap's time goes".
 */
@Timeout(300)
@WholeNetwork
class RoundTripsIT {

  private static final Address TOKEN = RollupView.CONTRACTS.token();

  private static final Address ORDERS = TokenPair.ORDERS;

  /** The caller in whose name the queue reads accounts and runs solo simulations. */
  private static final String QUEUE = SimulationPurpose.OFFER.callerName().value();

  private final TestDevnet network;
  private final DevKey owner;
  private final String apiKey = UUID.randomUUID().toString();
  private final SuperblockClient client;

  /**
   * The work for one request.
   *
   * @param simulations the executions of a leg for a quote, and the solo simulations of an xT
   * @param runs the execution clients' simulations and traces for them
   * @param exchanges the relayer's and the queue's calls to sequencers, and the calls that those
   *     make to their execution clients for the queue
   */
  private record Work(long simulations, long runs, long exchanges) {}

  RoundTripsIT(TestDevnet network) {
    this.network = network;
    this.owner = network.newUser();
    this.client = network.console().withApiKey(apiKey);
  }

  @Test
  void aQuoteWithKeys() {
    var transfer = TokenContract.crosschainTransfer(B, owner.address(), BigInteger.ONE);
    var calls = UnsignedXt.of(A, UnsignedCall.of(owner.address(), TOKEN, transfer));

    assertAtMost(
        new Work(3, 5, 18), () -> assertThat(client.xts().prepare(calls).wouldCommit()).isTrue());
  }

  @Test
  void aReusedQuote() {
    var transfer = TokenContract.crosschainTransfer(B, owner.address(), BigInteger.ONE);
    var calls = UnsignedXt.of(A, UnsignedCall.of(owner.address(), TOKEN, transfer));
    var quote = new ReusableQuote(client);
    quote.simulate(calls);

    assertAtMost(new Work(0, 0, 6), () -> assertThat(quote.prepare(calls).wouldCommit()).isTrue());
  }

  @Test
  void anOrderWithAQuoteIsNotSimulated() {
    var token = new TokenPair(network, owner, TokenPair.SUPPLY);
    var user = token.newUser(500);
    token.relay(token.order(user, 0, 1, 1));
    var quote = token.quoteOrder(user);
    var nonces = new AtomicLong();

    assertSimulations(
        0,
        () -> {
          var order = token.laterOrder(user, nonces.incrementAndGet(), 2, 2, quote);
          network.waitFor(client.relay(order), StatusName.INCLUDED);
        });
    assertThat(token.balance(B, user.address())).isEqualTo(1 + 2 * nonces.get());
  }

  @Test
  void theQuotedFeeOfAnOrderCoversAnXtWithoutASimulation() {
    var allowance = TokenContract.approve(Permit2.ADDRESS, BigInteger.TEN.pow(24));
    var _ = owner.transact(client.rollup(A), Optional.of(TOKEN), allowance, 100_000);
    var transfer = TokenPair.transferTo(B, owner.address(), 1);
    var terms = client.relayer().terms();
    var quote =
        client
            .relayer()
            .quote(
                new UnsignedOrder(
                    A, owner.address(), TOKEN, BigInteger.ONE, TOKEN, transfer, ORDERS));
    var spent = new Permit2.TokenPermissions(TOKEN, quote.fee().add(BigInteger.ONE));
    var order =
        new OrdersContract.Order(
            TOKEN,
            transfer,
            owner.address(),
            B,
            TOKEN,
            BigInteger.ONE,
            terms.address(),
            quote.fee());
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
          var signed = Permits.order(owner.signingKey(), A, ORDERS, permit, order);
          network.waitFor(client.relay(signed.withQuote(quote.quote())), StatusName.INCLUDED);
        });
  }

  @Test
  void aSponsoredTransactionIsSimulatedOnlyForItsEstimate() {
    var token = new TokenPair(network, owner, TokenPair.SUPPLY);
    var user = token.newWallet(500);
    var wallet = client.wallet(A);
    var transfer = TokenPair.transferTo(B, user.address(), 1);
    var nonces = new AtomicLong();

    assertSimulations(
        3,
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
    var move = BridgeContract.send(B, TOKEN, BigInteger.ONE, owner.address());
    var order = new UnsignedOrder(A, owner.address(), TOKEN, BigInteger.ONE, bridge, move, ORDERS);
    // A token's first transfer needs one more simulation, because it also deploys the wrapper.
    var approve =
        UnsignedCall.of(owner.address(), TOKEN, TokenContract.approve(bridge, BigInteger.ONE));
    var leg = new UnsignedLeg(A, List.of(approve, UnsignedCall.of(owner.address(), bridge, move)));
    var first = new UnsignedXt(List.of(leg), null, owner.address());
    var signer = TestDevnet.signerOf(owner);
    network.finalized(client.send(first, signer));

    assertAtMost(new Work(3, 6, 24), () -> client.relayer().quote(order));
    assertAtMost(new Work(3, 6, 32), () -> client.relayer().quote(order.asOnchain()));
  }

  /**
   * A call that waits for a result has no second run in its first round, unlike the bridge's move.
   */
  @Test
  void theQuoteOfAnOnchainOrderThatCallsAnotherRollup() {
    var transfer = TokenPair.transferTo(B, owner.address(), 1);
    var order =
        new UnsignedOrder(A, owner.address(), TOKEN, BigInteger.ONE, TOKEN, transfer, ORDERS);

    assertAtMost(new Work(3, 5, 31), () -> client.relayer().quote(order.asOnchain()));
  }

  @Test
  void crossRollupViews() {
    var feed = RemoteFeed.deploy(network, new TokenPair(network, owner, 500), owner);
    var wallet = client.wallet(A);
    var one =
        Map.of(
            "to", feed.reader().toString(), "data", feed.read(feed.reader(), 4).data().toString());

    assertAtMost(new Work(3, 5, 12), () -> wallet.call("eth_call", one, "latest"));
    assertSimulations(
        3, () -> wallet.call("eth_call", feed.batch(feed.reader(), 4, 5, 6), "latest"));
  }

  @Test
  void theAdmissionOfASignedXt() {
    assertAtMost(new Work(0, 0, 4), refusedAdmission());
  }

  /** The xT is refused for its funds, so that no planning mixes with the calls of its admission. */
  private Runnable refusedAdmission() {
    var key = DevKey.named("a signer without ether").signingKey();
    var fee = Wei.of(1_000_000_000_000L);
    var call = Transaction.call(0, 100_000, fee, fee, owner.address(), Bytes.EMPTY);
    var xt = network.demos().newXt().add(A, key, call).add(B, key, call).sign();
    return () ->
        assertThat(Refusals.of(() -> client.submit(xt)).orElseThrow().detail())
            .contains("has 0 wei");
  }

  private void assertSimulations(long count, Runnable request) {
    assertAtMost(new Work(count, Long.MAX_VALUE, Long.MAX_VALUE), request);
  }

  /** Runs a request once to fill the caches. Each of the next three runs must keep the bound. */
  private void assertAtMost(Work bound, Runnable request) {
    request.run();
    var callers = Set.of(callerOfTheKey(), QUEUE);
    for (var run = 0; run < 3; run++) {
      var calls =
          TracedCalls.during(request).stream()
              .filter(call -> callers.contains(call.caller()))
              .toList();
      // The first request after a block asks for the next one, which takes up to three exchanges.
      var announcements =
          calls.stream().filter(call -> call.method().equals(AnnouncedBlock.METHOD)).count();
      assertThat(calls.stream().filter(call -> call.method().equals(SimulateLegRequest.METHOD)))
          .as("simulations")
          .hasSize((int) bound.simulations());
      assertThat(
              calls.stream()
                  .filter(call -> call.method().matches("eth_simulateV1|debug_traceCall"))
                  .count())
          .as("runs: %s", calls)
          .isLessThanOrEqualTo(bound.runs());
      assertThat(calls.size() - 3 * announcements)
          .as("exchanges: %s", calls)
          .isBetween(1L, bound.exchanges());
    }
  }

  /** A devnet takes any API key, and names it after its hash. */
  private String callerOfTheKey() {
    var hash = Bytes.of(Hash.sha256(apiKey.getBytes(UTF_8)));
    return new CallerName.ApiKey(hash.slice(0, 8).toHex()).value();
  }
}
