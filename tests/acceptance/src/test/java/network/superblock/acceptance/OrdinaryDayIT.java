package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.market.TraderRole.RELAYED_SWAPPER;
import static network.superblock.market.TraderRole.ROUTED_SWAPPER;
import static network.superblock.market.TraderRole.SWAPPER;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import network.superblock.api.Problem;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.XtReport;
import network.superblock.client.RelayerApi;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.service.Program;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.market.Crowd;
import network.superblock.market.Market;
import network.superblock.market.Permits;
import network.superblock.market.Trade;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The relayer has eight keys, rollup C's coordinator has no ether, and B's base fee rises. */
@WholeNetwork
@Timeout(400)
@Tag("nightly")
class OrdinaryDayIT {

  private static final ChainId C = Rollup.number(2).chain();
  private static final List<DevKey> KEYS = Accounts.relayerKeys().subList(0, 8);
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);
  private static final Address ORDERS = OrdersContract.address(MAILBOX);
  private static final long LOWEST_BASE_FEE = 10_000_000;

  private static final Address GOLD = ChainSetup.ON_ROLLUPS.token();
  private static final DevKey DEVELOPER = Accounts.user(2);
  private static final BigInteger AMOUNT = BigInteger.TEN.pow(18);

  private static TestDevnet network;

  @BeforeAll
  static void start(@TempDir Path data) {
    var keys = KEYS.stream().map(DevKey::privateKey).collect(joining(","));
    network =
        new TestDevnet(
            TestDevnet.options(data)
                .chains(3)
                .changeHost(host ->
                    (service, ended) ->
                        host.start(
                            service.program() == Program.RELAYER_SERVICE
                                ? service.with("relayer.keys", keys)
                                : service,
                            ended)));
    // The sequencer mines nothing that the coordinator signs, so no payment could empty it.
    new NodeClient(requireNonNull(network.devnet().endpoints().nodes().get(C)))
        .call("anvil_setBalance", Rollup.number(2).coordinator().address().toString(), "0x0");
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  @Test
  void theMarketGoesOnAndNoXtAbortsForItsPrice() {
    var crowd =
        Crowd.NOBODY
            .withPause(Duration.ofSeconds(3))
            .with(ROUTED_SWAPPER, 2)
            .with(RELAYED_SWAPPER, 1)
            .with(SWAPPER, 1);
    try (var market = Market.open(network.forMarket(), crowd, 7)) {
      var user = newUser();
      awaitLowestBaseFees();
      var cheap = quote(user, B);
      market.start();
      awaitCommits(market);
      for (var nonce = 0; nonce < 4; nonce++) {
        var toC = order(user, C, nonce, AMOUNT);
        assertThat(refusalOf(() -> relayer().relay(toC)).detail())
            .contains(C.toString(), "too little ether");
      }
      assertThat(refusalOf(() -> quote(user, C)).name()).isEqualTo("rollup-unavailable");

      var isRising = new AtomicBoolean(true);
      var burner =
          CompletableFuture.runAsync(
              () -> holdBaseFee(20 * LOWEST_BASE_FEE, isRising), Thread::startVirtualThread);
      XtId underpriced;
      try {
        Await.within(LIMIT).until(() -> baseFee(B) >= 15 * LOWEST_BASE_FEE);
        underpriced = network.submit(xtWithTip(4 * LOWEST_BASE_FEE));
        assertThat(quote(user, B).fee()).isGreaterThan(cheap.fee().shiftLeft(2));
        assertThat(refusalOf(() -> relayer().relay(order(user, B, 4, cheap.fee()))).name())
            .isEqualTo("fee-too-low");
        awaitCommits(market);
        assertThat(network.report(underpriced))
            .extracting(XtReport::status, XtReport::attempts)
            .containsExactly(StatusName.QUEUED, 0);
      } finally {
        isRising.set(false);
      }
      burner.join();
      market.stop(LIMIT);
      network.waitFor(underpriced, StatusName.INCLUDED);

      assertThat(market.awaitBalancedBooks(LIMIT).broken()).isEmpty();
      assertThat(market.trades())
          .flatMap(Trade::setbacks)
          .noneMatch(it -> it.contains("TIPS_TOO_LOW"));
      assertThat(market.trades())
          .filteredOn(it -> it.role() != SWAPPER && !it.missesMinimum())
          .allMatch(it -> it.committed() || it.outcome() == Trade.Outcome.ABANDONED);
    }
  }

  @Test
  void aQuotesLeastFeeIsEnoughForANewUserWhileHalfOfTheKeysAreEmpty() {
    var user = newUser();
    awaitLowestBaseFees();
    var empty = KEYS.subList(0, 4);
    empty.forEach(key -> pay(key, DEVELOPER, node(B).balance(key.address()).amount()));
    try {
      for (var nonce = 0; nonce < 2; nonce++) {
        var fee = quote(user, B).leastFee();
        var quarter = order(user, B, nonce, fee.shiftRight(2));
        assertThat(refusalOf(() -> relayer().relay(quarter)).name()).isEqualTo("fee-too-low");
        var order = order(user, B, nonce, fee);
        var response = network.console().withBackOff(() -> relayer().relay(order));
        network.waitFor(requireNonNull(response.getBody()).xtId(), StatusName.INCLUDED);
      }
    } finally {
      empty.forEach(key -> pay(DEVELOPER, key, AMOUNT));
    }
  }

  /** Spends exactly this many wei on B, with the gas. */
  private static void pay(DevKey from, DevKey to, BigInteger wei) {
    var price = Wei.of(100 * LOWEST_BASE_FEE);
    var value = new Wei(wei.subtract(price.times(21_000).amount()));
    var payment =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            node(B).nextNonce(from.address()),
            21_000,
            price,
            price,
            Optional.of(to.address()),
            value,
            Bytes.EMPTY,
            List.of());
    node(B).awaitSuccess(node(B).send(SignedTransaction.sign(payment, from.signingKey(), B).raw()));
  }

  /** Fills B's blocks whenever its base fee is lower. An invalid opcode burns all gas at once. */
  private static void holdBaseFee(long wei, AtomicBoolean goesOn) {
    var key = Accounts.user(3);
    var nonce = node(B).nextNonce(key.address());
    while (goesOn.get()) {
      var height = node(B).height();
      var until = baseFee(B) < wei ? node(B).minedNonce(key.address()) + 10 : 0;
      while (nonce < until) {
        var _ =
            node(B).send(key.sign(B, nonce++, Optional.empty(), Bytes.fromHex("fe"), 11_000_000));
      }
      Await.within(LIMIT).until(() -> node(B).height() > height);
    }
  }

  private static XtRequest xtWithTip(long tip) {
    var key = Accounts.user(4);
    var call =
        Transaction.call(
            0, 30_000, Wei.of(100 * LOWEST_BASE_FEE), Wei.of(tip), key.address(), Bytes.EMPTY);
    return network
        .demos()
        .newXt()
        .add(A, key.signingKey(), call)
        .add(B, key.signingKey(), call)
        .sign();
  }

  private static DevKey newUser() {
    var user = DevKey.named("user without ether " + UUID.randomUUID());
    var _ =
        DEVELOPER.transact(
            node(A),
            Optional.of(GOLD),
            TokenContract.transfer(user.address(), AMOUNT.shiftLeft(4)),
            200_000);
    return user;
  }

  private static OrderQuote quote(DevKey user, ChainId to) {
    var move = BridgeContract.send(to, GOLD, AMOUNT, user.address());
    var order = new UnsignedOrder(A, user.address(), GOLD, AMOUNT, BRIDGE, move, ORDERS);
    return network.console().withBackOff(() -> relayer().quote(order));
  }

  /**
   * Signs the dearest form of the quoted order: with an approval, and a minimum on the other
   * rollup.
   */
  private static SignedOrder order(DevKey user, ChainId to, long nonce, BigInteger fee) {
    var deadline = BigInteger.valueOf(Integer.MAX_VALUE);
    var permit =
        new Permit2.Permit(
            new Permit2.TokenPermissions(GOLD, AMOUNT.add(fee)),
            BigInteger.valueOf(nonce << 8),
            deadline);
    var wrapper = node(A).read(BRIDGE, BridgeContract.wrapperOf(A, GOLD));
    var order =
        new OrdersContract.Order(
            BRIDGE,
            BridgeContract.send(to, GOLD, AMOUNT, user.address()),
            user.address(),
            to,
            wrapper,
            AMOUNT,
            Accounts.owner().address(),
            fee);
    var signature = Permits.order(user.signingKey(), A, ORDERS, permit, order).signature();
    // The token's call ends with v, r and s.
    var call =
        Permits.approval(user.signingKey(), A, GOLD, "Gold", Permit2.ADDRESS, Long.MAX_VALUE);
    var r = call.size() - 64;
    var approval =
        new SignedOrder.Approval(
            BigInteger.valueOf(Long.MAX_VALUE),
            deadline,
            call.slice(r, call.size()).concat(call.slice(r - 1, r)),
            null);
    return new SignedOrder(A, user.address(), permit, order, signature, approval, ORDERS);
  }

  private static Problem refusalOf(Supplier<?> call) {
    return Refusals.of(() -> network.console().withBackOff(call)).orElseThrow();
  }

  private static void awaitCommits(Market market) {
    var since = Instant.now();
    Await.within(LIMIT)
        .untilAsserted(() ->
            assertThat(market.trades())
                .filteredOn(it -> it.committed() && it.sentAt().isAfter(since))
                .extracting(Trade::role)
                .contains(ROUTED_SWAPPER, RELAYED_SWAPPER, SWAPPER));
  }

  private static void awaitLowestBaseFees() {
    Await.within(LIMIT).until(() -> baseFee(A) == LOWEST_BASE_FEE && baseFee(B) == LOWEST_BASE_FEE);
  }

  private static long baseFee(ChainId chain) {
    return Long.decode(
        node(chain).call("eth_getBlockByNumber", "latest", false).path("baseFeePerGas").asString());
  }

  private static RelayerApi relayer() {
    return network.console().relayer();
  }

  private static NodeClient node(ChainId chain) {
    return network.demos().rollup(chain);
  }
}
