package network.superblock.relayer;

import static java.util.Objects.requireNonNull;
import static network.superblock.relayer.Samples.A;
import static network.superblock.relayer.Samples.APP;
import static network.superblock.relayer.Samples.B;
import static network.superblock.relayer.Samples.RECIPIENT;
import static network.superblock.relayer.Samples.TOKEN;
import static network.superblock.relayer.Samples.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.OrderReport;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.XtReason;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.OrdersContract.Escrow.Status;
import network.superblock.contracts.OrdersContract.OnchainOrder;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.escrow.RefundCost;
import network.superblock.relayer.domain.escrow.Refunds;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayLifecycle;
import network.superblock.relayer.postgres.OnchainOrderRow;
import network.superblock.relayer.postgres.OnchainOrderRow.Stage;
import network.superblock.relayer.postgres.OrderHistory;
import network.superblock.relayer.quotes.OrderQuotes;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The relayer has a real Postgres, the real contracts on an anvil, and a scripted queue. */
@Tag("acceptance")
@Timeout(120)
class OnchainOrderIT {

  private static final TestRepositories DATABASE =
      new TestRepositories(
          SharedPostgres.databaseOf(OnchainOrderIT.class), RelayerApplication.NAME);

  @AutoClose
  private static final EthereumNode ANVIL = EthereumNode.start(NodeOptions.l2(A.value()));

  private static final NodeClient NODE = new NodeClient(ANVIL.rpc());
  private static final AppContracts CONTRACTS = AppContracts.newest(Samples.MAILBOX);
  private static final Address STRANGER = Samples.address(0xbad);
  private static final Address REFUND_KEY = SigningKey.fromHex(Samples.key(4)).address();

  private static final BigInteger AMOUNT = BigInteger.TEN.pow(17);
  private static final BigInteger FEE = BigInteger.TEN.pow(15);
  private static final Duration LIFETIME = Duration.ofMinutes(10);

  /** Has only {@code balanceOf}, and a {@code transfer} that credits 99 % and logs nothing. */
  private static final String TAXED_TOKEN =
      "0x6004358054366044146012575f5260205ff35b6064602435046024350301905500";

  private static final String RETURNS_THE_ETHER = "0x5f5f5f5f34335af100";

  private static final UnsignedOrder ON_CHAIN =
      new UnsignedOrder(A, USER, Address.ZERO, AMOUNT, APP, Bytes.EMPTY, CONTRACTS.orders())
          .asOnchain();

  private final String cleanChain = snapshot();

  private TestRelayer relayer =
      new TestRelayer(DATABASE, 4, new SponsorProperties(BigInteger.ZERO, List.of(), false, null));

  @AutoClose private final ScriptedNetwork queue = relayer.network;

  private long nonces;

  OnchainOrderIT() {
    queue.realNodes.put(A, JsonRpcClient.of(ANVIL.rpc()));
    relayer.now = NODE.time();
    // A snapshot of anvil does not restore the base fee that a test has set.
    NODE.call("anvil_setNextBlockBaseFeePerGas", "0xa");
  }

  @BeforeAll
  static void deployContracts() {
    for (var account : List.of(USER, STRANGER, REFUND_KEY)) {
      NODE.call("anvil_setBalance", account.toString(), "0x" + "f".repeat(18));
      NODE.call("anvil_impersonateAccount", account.toString());
    }
    NODE.call("anvil_setCode", APP.toString(), "0x00");
    NODE.call("anvil_setCode", TOKEN.toString(), TAXED_TOKEN);
    NODE.call(
        "anvil_setStorageAt",
        TOKEN.toString(),
        AbiWord.of(USER).toString(),
        "0x" + "0f".repeat(32));
    for (var contract : SharedContract.of(Samples.MAILBOX)) {
      var to = Optional.of(contract.deployer());
      var hash = NODE.sendAs(STRANGER, to, contract.deployment(), contract.gas());
      NODE.call("evm_mine");
      NODE.awaitSuccess(hash);
    }
  }

  @AfterEach
  void cleanUp() {
    relayer.loop.close();
    revertTo(cleanChain);
    NODE.call("anvil_setCode", APP.toString(), "0x00");
  }

  @Test
  void anOpenedOrderGetsOneXtWhichFillsIt() {
    var id = open(order(RECIPIENT, FEE, FEE));

    work();
    assertThat(queue.calls)
        .containsExactly("prepare " + USER + " null", "xts " + USER + " " + USER);
    fillAsTheXtDoes();
    relayer.report(id, StatusName.COMMITTED);
    pass(Duration.ofSeconds(3));
    assertThat(row(id).stage()).isEqualTo(Stage.FILLED);

    pass(LIFETIME);
    assertThat(queue.simulations).hasValue(1);
    assertThat(statusOf(id)).isEqualTo(Status.FILLED);
    assertThat(NODE.nextNonce(REFUND_KEY)).isZero();
  }

  @Test
  void aCrashNeitherLosesAnOrderNorRepeatsItsXt() {
    var first = open(order(RECIPIENT, FEE, FEE));
    relayer.fails = "store"::equals;
    relayer.losesResponses = true;
    relayer.scanner.scan(A);
    relayer.settle();
    var xt = relayer.stored(first).xt().orElseThrow();
    var second = open(order(RECIPIENT, FEE, FEE));
    NODE.call("anvil_mine", "0x20");

    relayer = relayer.restarted();
    relayer.now = NODE.time();
    pass(Duration.ofSeconds(5));

    assertThat(relayer.stored(first).xt()).contains(xt);
    assertThat(relayer.stored(second).state()).isInstanceOf(Relay.Relaying.class);
    assertThat(queue.simulations).hasValue(2);
  }

  @Test
  void anOrderIsTriedAgainAfterItsXtHasExpiredOrItsFeeWasTooLow() {
    var id = open(order(RECIPIENT, BigInteger.valueOf(50_000_000), FEE));
    queue.feeCap = 100;
    work();
    assertThat(row(id).reason()).contains("The order's fee is 50000000");
    pass(Duration.ofSeconds(2));
    assertThat(queue.simulations).hasValue(1);

    queue.feeCap = 10;
    pass(Duration.ofSeconds(1));
    var first = relayer.stored(id).xt().orElseThrow();
    relayer.report(id, StatusName.EXPIRED);
    relayer.follow(Duration.ZERO);
    pass(Duration.ofSeconds(20));

    assertThat(relayer.stored(id).xt().orElseThrow().id()).isNotEqualTo(first.id());
  }

  @Test
  void anOrderIsRefundedOnceWhileTheQueueIsDownAndItsXtHoldsAKey() {
    var id = open(order(RECIPIENT, FEE, FEE));
    var balance = NODE.balance(USER).amount();
    work();
    queue.isQueueDown = true;

    pass(LIFETIME.minusSeconds(5));
    assertThat(NODE.nextNonce(REFUND_KEY)).isZero();
    pass(Duration.ofSeconds(10));
    relayer = relayer.restarted();
    work();
    assertThat(NODE.nextNonce(REFUND_KEY)).as("the refund is pending, and not repeated").isOne();
    pass(Duration.ofSeconds(1));

    assertThat(row(id).stage()).isEqualTo(Stage.REFUNDED);
    assertThat(relayer.stored(id).xt().orElseThrow().sender()).isNotEqualTo(REFUND_KEY);
    assertThat(NODE.balance(USER).amount()).isEqualTo(balance.add(AMOUNT).subtract(FEE));
    assertThat(NODE.balance(RECIPIENT).amount()).isEqualTo(FEE);
    assertThat(NODE.nextNonce(REFUND_KEY)).isOne();
  }

  @Test
  void aRefundThatStaysInTheMempoolIsReplacedWithTheSameNonce() {
    var id = open(order(STRANGER, FEE, FEE));
    work();
    pass(LIFETIME.plusSeconds(5));
    var first = lastRefund();

    relayer.now = relayer.now.plus(Refunds.REPLACE_AFTER).minusSeconds(1);
    work();
    assertThat(lastRefund()).isEqualTo(first);
    relayer.now = relayer.now.plusSeconds(1);
    work();
    var second = lastRefund();
    pass(Duration.ofSeconds(1));

    assertThat(NODE.receipt(first)).isEmpty();
    assertThat(NODE.receipt(second)).isPresent();
    assertThat(row(id).stage()).isEqualTo(Stage.REFUNDED);
    assertThat(NODE.nextNonce(REFUND_KEY)).isOne();
  }

  @Test
  void anOrderThatAReorgRemovesIsForgottenAndFilledWhenItComesBack() {
    work();
    var before = snapshot();
    var order = order(RECIPIENT, FEE, FEE);
    var id = open(order);
    queue.isSick = true;
    work();
    var firstBlock = row(id).openedIn();
    queue.isSick = false;

    revertTo(before);
    NODE.call("anvil_mine", "0x3");
    work();
    assertThat(relayer.onchainOrders.findById(id).blockOptional()).isEmpty();

    open(order);
    work();
    assertThat(row(id).openedIn()).isGreaterThan(firstBlock);
    assertThat(relayer.stored(id).state()).isInstanceOf(Relay.Relaying.class);
  }

  @Test
  void aReorgDuringACrashIsNoticedEvenIfTheChainIsNoLonger() {
    var before = snapshot();
    var lost = open(order(STRANGER, FEE, FEE));
    work();
    revertTo(before);
    var instead = open(order(RECIPIENT, FEE, FEE));

    relayer = relayer.restarted();
    work();

    assertThat(relayer.onchainOrders.findById(lost).blockOptional()).isEmpty();
    assertThat(relayer.stored(instead).state()).isInstanceOf(Relay.Relaying.class);
  }

  @Test
  void anOrderWhoseCommittedFillIsLostInARewindIsNeitherFilledAgainNorRefunded() {
    work();
    var before = snapshot();
    var order = order(RECIPIENT, FEE, FEE);
    var id = open(order);
    work();
    fillAsTheXtDoes();
    relayer.report(id, StatusName.COMMITTED);

    revertTo(before);
    NODE.call("evm_mine");
    open(order);
    pass(Duration.ofSeconds(5));
    pass(LIFETIME);
    pass(Duration.ofSeconds(5));

    assertThat(statusOf(id)).isEqualTo(Status.OPEN);
    assertThat(row(id).stage()).isEqualTo(Stage.FILLED);
    assertThat(queue.simulations).hasValue(1);
    assertThat(NODE.nextNonce(REFUND_KEY)).isZero();
  }

  @Test
  void aRefundThatAReorgRemovesIsSentAgain() {
    var id = open(order(STRANGER, FEE, FEE));
    work();
    NODE.call("anvil_mine", "0x4");
    work();
    var before = snapshot();
    pass(LIFETIME.plusSeconds(5));
    pass(Duration.ofSeconds(1));
    assertThat(row(id).stage()).isEqualTo(Stage.REFUNDED);

    revertTo(before);
    for (var pause : List.of(Duration.ofSeconds(1), Refunds.REPLACE_AFTER, Duration.ofSeconds(1))) {
      pass(pause);
    }

    assertThat(statusOf(id)).isEqualTo(Status.REFUNDED);
    assertThat(row(id).stage()).isEqualTo(Stage.REFUNDED);
  }

  @Test
  void aRangeThatTheNodeRefusesIsSearchedInSmallerParts() {
    var id = open(order(STRANGER, FEE, FEE));
    NODE.call("anvil_mine", "0x28");
    queue.nodeRefuses =
        request ->
            request.at("/params/0").has("toBlock")
                && Long.decode(request.at("/params/0/toBlock").asString())
                        - Long.decode(request.at("/params/0/fromBlock").asString())
                    > 20;

    assertThatThrownBy(() -> relayer.scanner.scan(A)).isInstanceOf(JsonRpcException.class);
    relayer.scanner.scan(A);
    assertThat(row(id).own()).isFalse();
  }

  @Test
  void ordersThatCanNeverBeFilledAreNotSimulatedButRefunded() {
    var usual = order(RECIPIENT, FEE, FEE);
    var large = Samples.order(Bytes.of(new byte[(8 << 10) + 1]), RECIPIENT, FEE);
    var soon = relayer.now.getEpochSecond() + 30;
    var ids =
        List.of(
            open(new OnchainOrder(Address.ZERO, AMOUNT, BigInteger.ZERO, soon, FEE, usual.order())),
            open(
                new OnchainOrder(
                    Address.ZERO, AMOUNT, BigInteger.ZERO, usual.fillDeadline(), FEE, large)),
            open(USER, withoutReceiveChain(OrdersContract.open(usual))));

    work();
    assertThat(ids).map(relayer.store::openingOf).containsOnly(Optional.empty());
    assertThat(ids)
        .map(id -> row(id).reason())
        .satisfiesExactly(
            it -> assertThat(it).contains("30 seconds"),
            it -> assertThat(it).contains("8192 bytes"),
            it -> assertThat(it).contains("receiveChainId"));
    pass(LIFETIME.plusSeconds(5));
    IntStream.range(0, 2 * ids.size()).forEach(_ -> pass(Duration.ofSeconds(1)));

    assertThat(queue.calls).isEmpty();
    assertThat(ids).map(OnchainOrderIT::statusOf).containsOnly(Status.REFUNDED);
  }

  @Test
  void aUsersManyOrdersDoNotHoldUpAnotherUsers() {
    IntStream.range(0, 10)
        .forEach(_ -> open(STRANGER, OrdersContract.open(order(RECIPIENT, FEE, FEE))));
    work();
    var id = open(order(RECIPIENT, FEE, FEE));

    work();

    assertThat(relayer.stored(id).state()).isInstanceOf(Relay.Relaying.class);
  }

  @Test
  void unpaidRefundsAreOnlyForOwnOrdersAndWithinTheBudget() {
    queue.isSick = true;
    var own =
        IntStream.range(0, 10).mapToObj(_ -> open(order(RECIPIENT, FEE, BigInteger.ZERO))).toList();
    var others = open(order(STRANGER, FEE, BigInteger.ZERO));
    var paid = open(order(STRANGER, FEE, FEE));
    var ether = NODE.balance(REFUND_KEY).amount();
    work();
    // At a base fee of 1 gwei, the budget pays for only some of the ten refunds.
    NODE.call("anvil_setNextBlockBaseFeePerGas", "0x3b9aca00");

    pass(LIFETIME.plusSeconds(5));
    for (var round = 0; round < 24; round++) {
      NODE.call("anvil_setNextBlockBaseFeePerGas", "0x3b9aca00");
      pass(Duration.ofSeconds(10));
    }

    assertThat(own).map(OnchainOrderIT::statusOf).contains(Status.REFUNDED, Status.OPEN);
    assertThat(statusOf(others)).isEqualTo(Status.OPEN);
    assertThat(statusOf(paid)).isEqualTo(Status.REFUNDED);
    assertThat(ether.subtract(NODE.balance(REFUND_KEY).amount()))
        .isLessThan(Samples.MAX_COST.amount().add(FEE));
  }

  @Test
  void aUserThatRefusesItsRefundCostsAtMostTwoTransactions() {
    queue.isSick = true;
    var id = open(order(RECIPIENT, FEE, FEE));
    NODE.call("anvil_setCode", USER.toString(), "0x5f5ffd");
    work();
    pass(LIFETIME.plusSeconds(5));
    assertThat(NODE.nextNonce(REFUND_KEY)).isZero();
    assertThat(entry(id).refundProblem()).contains("refuses ether");
    assertThat(relayer.meters.get("superblock.relayer.overdue").tag("chain", "901").gauge().value())
        .isGreaterThan(3);

    for (var round = 0; round < 4; round++) {
      NODE.call("anvil_setCode", USER.toString(), "0x00");
      relayer.now = relayer.now.plusSeconds(60);
      work();
      NODE.call("anvil_setCode", USER.toString(), "0x5f5ffd");
      NODE.call("evm_mine");
    }

    assertThat(NODE.nextNonce(REFUND_KEY)).isEqualTo(2);
    assertThat(row(id).stage()).isEqualTo(Stage.ABANDONED);

    send(USER, OrdersContract.refund(id, STRANGER), BigInteger.ZERO);
    work();
    assertThat(entry(id).status()).isEqualTo(OrderReport.OrderStage.REFUNDED);
    assertThat(entry(id).refunded()).isEqualTo(new BigDecimal(AMOUNT));
  }

  @Test
  void aUserWhoBurnsTheGasOfItsRefundsIsStoppedAfterTwoEvenAcrossRestarts() {
    IntStream.range(0, 8).forEach(_ -> open(order(STRANGER, FEE, FEE)));
    var honest = open(STRANGER, OrdersContract.open(order(STRANGER, FEE, FEE)));
    work();

    for (var round = 0; round < 8; round++) {
      NODE.call("anvil_setCode", USER.toString(), "0x00");
      pass(round == 0 ? LIFETIME.plusSeconds(20) : Duration.ofSeconds(10));
      // A new process first reads the earlier refunds again.
      IntStream.range(0, 3).forEach(_ -> relayer.follow(RelayLifecycle.RETRY_DELAY));
      NODE.call("anvil_setCode", USER.toString(), "0xfe");
      NODE.call("evm_mine");
      relayer = relayer.restarted();
    }

    assertThat(statusOf(honest)).isEqualTo(Status.REFUNDED);
    assertThat(NODE.nextNonce(REFUND_KEY)).isEqualTo(3);
    assertThat(relayer.store.load(relayer.now).orders())
        .as("a restart does not count a revert again")
        .filteredOn(it -> it.state() instanceof EscrowedOrder.Refunding s && s.reverts() == 1)
        .hasSize(2);
  }

  @Test
  void aRefundWhoseFeeCoversItMayCostMoreThanMaxCost() {
    var id = open(order(STRANGER, FEE, AMOUNT));
    work();

    NODE.call("anvil_setNextBlockBaseFeePerGas", "0x174876e800");
    pass(LIFETIME.plusSeconds(5));
    pass(Duration.ofSeconds(1));

    assertThat(statusOf(id)).isEqualTo(Status.REFUNDED);
  }

  @Test
  void aFillBySomebodyElseIsReportedAtOnce() {
    var order = order(STRANGER, FEE, BigInteger.ZERO);
    var id = open(order);
    work();

    send(STRANGER, OrdersContract.fill(USER, order), BigInteger.ZERO);
    work();

    assertThat(entry(id).status()).isEqualTo(OrderReport.OrderStage.FILLED);
    assertThat(entry(id).closingTx()).isNotNull();
  }

  @Test
  void aRefundedOrderKeepsItsLastRealCauseWithTheRoutesCall() {
    var call =
        new XtReason.FailedCall(
            B, APP, null, "0x01", "too little output", new XtReason.RouteCall(2, "swap"));
    queue.failure =
        Optional.of(
            new XtReason(
                XtReason.Kind.VOTED_DOWN,
                "It failed without a reason.",
                List.of(B),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                call,
                null));
    var id = open(order(RECIPIENT, FEE, FEE));
    work();

    queue.isQueueDown = true;
    for (var time :
        List.of(Duration.ofSeconds(5), LIFETIME, Duration.ofSeconds(1), Duration.ofSeconds(1))) {
      pass(time);
    }

    assertThat(entry(id).status()).isEqualTo(OrderReport.OrderStage.REFUNDED);
    assertThat(entry(id).reason())
        .isEqualTo("Rollup 902 refused in call 2 of the route, swap: too little output.");
    assertThat(entry(id).refundFeePaid()).isEqualTo(new BigDecimal(FEE));
  }

  @Test
  void blocksWhoseLogsArePrunedAreSkippedAndNoLaterOne() {
    NODE.call("anvil_mine", "0x20");
    var id = open(order(STRANGER, FEE, FEE));
    var firstKept = NODE.height();
    NODE.call("anvil_mine", "0x20");
    queue.nodeLacks =
        request ->
            request.at("/params/0").has("fromBlock")
                && Long.decode(request.at("/params/0/fromBlock").asString()) < firstKept;

    work();

    assertThat(row(id).openedIn()).isEqualTo(firstKept);
  }

  @Test
  void pruningKeepsOpenOrders() {
    var closed = open(order(STRANGER, FEE, FEE));
    work();
    pass(LIFETIME.plusSeconds(5));
    pass(Duration.ofSeconds(1));
    var kept = open(order(STRANGER, FEE, FEE));
    work();

    relayer.store.prune(relayer.now.plusSeconds(1));

    assertThat(relayer.onchainOrders.findById(closed).blockOptional()).isEmpty();
    assertThat(row(kept).stage()).isEqualTo(Stage.REFUNDING);
  }

  @Test
  void theQuoteOfAnOnchainOrderRunsCallsThatWorkAndItsFeesPayForFillAndRefund() {
    var quote = quoteWhileTheAppNeedsAnXt();
    var calls = lastCalls();
    var opened = send(USER, calls.getFirst().input(), calls.getFirst().wei().amount());
    send(STRANGER, calls.getLast().input(), BigInteger.ZERO);
    assertThat(statusOf(opened)).isEqualTo(Status.FILLED);

    var refundFee = requireNonNull(quote.refundFee());
    var own = open(order(RECIPIENT, quote.leastFee(), refundFee));
    var others = open(order(STRANGER, quote.fee(), refundFee));
    work();
    assertThat(relayer.stored(own).state()).isInstanceOf(Relay.Relaying.class);
    pass(LIFETIME.plusSeconds(5));
    IntStream.range(0, 4).forEach(_ -> pass(Duration.ofSeconds(1)));
    assertThat(statusOf(others)).isEqualTo(Status.REFUNDED);
  }

  @Test
  void theRefundFeeFollowsTheBaseFeeBelowTheTipThatAnvilSuggests() {
    NODE.call("anvil_setNextBlockBaseFeePerGas", "0x3e8");
    NODE.call("evm_mine");

    var quote = quoteWhileTheAppNeedsAnXt();

    assertThat(quote.refundFee()).isEqualTo(BigInteger.valueOf(2 * 1_000 * RefundCost.MAX_GAS));
  }

  @Test
  void theQuoteOfATaxedTokenMovesWhatIsLeftAfterTheTaxAndTheFee() {
    var data = route(BigInteger.valueOf(1_000_000));
    var quote =
        quote(
            new UnsignedOrder(
                A,
                USER,
                TOKEN,
                BigInteger.valueOf(1_000_000),
                CONTRACTS.bridge(),
                data,
                CONTRACTS.orders()));

    var input = quote.fee().add(BigInteger.valueOf(1_000_000));
    var left = input.subtract(input.divide(BigInteger.valueOf(100))).subtract(quote.fee());
    assertThat(lastCalls().getLast().input()).isEqualTo(route(left));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0x00", RETURNS_THE_ETHER})
  void anOrderThatSucceedsOutsideAnXtIsQuotedOnlyWithAMinimumOnAnotherRollup(String app) {
    NODE.call("anvil_setCode", APP.toString(), app);

    assertThat(relayer.quotes.quote("caller", ON_CHAIN))
        .asString()
        .contains("WouldFail", "outside an xT");
    var minimum = new UnsignedOrder.Minimum(B, TOKEN, USER, BigInteger.ONE);
    assertThat(quote(ON_CHAIN.withReceive(minimum)).refundFee()).isNotNull();
  }

  @Test
  void noOnchainOrderIsQuotedWhileOpenOnesWaitForTheQueue() {
    open(order(RECIPIENT, FEE, FEE));
    queue.overloaded = "xts";
    work();
    pass(Duration.ofMillis(500));

    assertThat(relayer.quotes.quote("caller", ON_CHAIN))
        .asString()
        .contains("OVERLOADED", "backlog");

    queue.overloaded = "";
    pass(Duration.ofSeconds(2));
    assertThat(quoteWhileTheAppNeedsAnXt().refundFee()).isNotNull();
  }

  private OrderQuote quoteWhileTheAppNeedsAnXt() {
    NODE.call("anvil_setCode", APP.toString(), "0x5f5ffd");
    var quote = quote(ON_CHAIN);
    NODE.call("anvil_setCode", APP.toString(), "0x00");
    return quote;
  }

  private static Bytes route(BigInteger amount) {
    return BridgeContract.sendAndCall(
        new BridgeContract.Request(B, TOKEN, amount, List.of(), A, TOKEN, BigInteger.ONE, USER));
  }

  private OrderQuote quote(UnsignedOrder order) {
    return ((OrderQuotes.Quoted) relayer.quotes.quote("caller", order)).quote();
  }

  private List<UnsignedCall> lastCalls() {
    return requireNonNull(queue.lastCalls.get()).legs().getFirst().calls();
  }

  /** Runs the relayer's loops for on-chain orders once. */
  private void work() {
    relayer.scanner.scan(A);
    relayer.follow(Duration.ZERO);
  }

  /** Lets time pass, mines a block at that time, and lets the relayer work. */
  private void pass(Duration time) {
    relayer.now = relayer.now.plus(time);
    var next = Math.max(relayer.now.getEpochSecond(), NODE.time().getEpochSecond() + 1);
    NODE.call("evm_mine", next);
    work();
  }

  private OnchainOrder order(Address relayerAddress, BigInteger fee, BigInteger refundFee) {
    return new OnchainOrder(
        Address.ZERO,
        AMOUNT,
        BigInteger.valueOf(++nonces),
        relayer.now.plus(LIFETIME).getEpochSecond(),
        refundFee,
        new OrdersContract.Order(
            APP, Bytes.EMPTY, USER, B, Address.ZERO, BigInteger.ZERO, relayerAddress, fee));
  }

  private static Bytes withoutReceiveChain(Bytes open) {
    return Bytes.fromHex(
        open.toHex().replace(AbiWord.of(B).bytes().toHex(), Hash32.ZERO.bytes().toHex()));
  }

  private static Hash32 open(OnchainOrder order) {
    return open(USER, OrdersContract.open(order));
  }

  private static Hash32 open(Address user, Bytes call) {
    return send(user, call, AMOUNT);
  }

  private void fillAsTheXtDoes() {
    send(STRANGER, lastCalls().getFirst().input(), BigInteger.ZERO);
  }

  /** Calls {@code Orders} in a new block, and returns the second topic of the first log. */
  private static Hash32 send(Address from, Bytes data, BigInteger value) {
    var call =
        Map.of(
            "from", from.toString(),
            "to", CONTRACTS.orders().toString(),
            "data", data.toString(),
            "value", "0x" + value.toString(16),
            "gas", "0x100000");
    var hash = Hash32.fromHex(NODE.call("eth_sendTransaction", call).asString());
    NODE.call("evm_mine", NODE.time().getEpochSecond() + 1);
    return NODE.awaitSuccess(hash).logs().getFirst().topics().get(1);
  }

  private static Status statusOf(Hash32 id) {
    return NODE.read(CONTRACTS.orders(), OrdersContract.escrow(id)).status();
  }

  private OnchainOrderRow row(Hash32 id) {
    return relayer.onchainOrders.findById(id).blockOptional().orElseThrow();
  }

  private OrderHistory.Entry entry(Hash32 id) {
    return relayer.history.onchain(id).blockOptional().orElseThrow();
  }

  private Hash32 lastRefund() {
    return relayer
        .refunder
        .sign(relayer.store.load(relayer.now).refunds().getLast())
        .orElseThrow()
        .hash();
  }

  private static String snapshot() {
    return NODE.call("evm_snapshot").asString();
  }

  private static void revertTo(String snapshot) {
    NODE.call("anvil_dropAllTransactions");
    NODE.call("evm_revert", snapshot);
  }
}
