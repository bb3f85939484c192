package network.superblock.relayer;

import static java.util.Objects.requireNonNull;
import static network.superblock.relayer.Samples.A;
import static network.superblock.relayer.Samples.ORDER;
import static network.superblock.relayer.Samples.ORDERS;
import static network.superblock.relayer.Samples.PERMIT;
import static network.superblock.relayer.Samples.SIGNATURE;
import static network.superblock.relayer.Samples.SIGNED;
import static network.superblock.relayer.Samples.USER;
import static network.superblock.relayer.Samples.address;
import static network.superblock.relayer.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.XtQuote;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.relay.Outcome;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayLifecycle;
import network.superblock.relayer.domain.relay.SkipRule;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Delay;
import network.superblock.relayer.domain.terms.Failure.Refusal;
import network.superblock.relayer.orders.OrderGas;
import network.superblock.relayer.quotes.OrderQuotes;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The relayer has a real Postgres, and a queue that responds as each test says. */
@Tag("acceptance")
class OrderRelayIT {

  private static final String CALLER = "192.0.2.1";
  private static final List<AppContracts> VERSIONS = AppContracts.all(Samples.MAILBOX);
  private static final TestRepositories DATABASE =
      new TestRepositories(SharedPostgres.databaseOf(OrderRelayIT.class), RelayerApplication.NAME);

  @AutoClose
  private final TestRelayer relayer =
      new TestRelayer(DATABASE, 3, new SponsorProperties(BigInteger.ZERO, List.of(), false, null));

  private final ScriptedNetwork queue = relayer.network;
  private final List<String> queries = relayer.queries;

  @Test
  void anOrderTakesTwoQueriesAndTwoCallsThatNameItsCallerAndUser() {
    relayed(SIGNED);

    assertThat(queries).containsExactly("withNonce", "store");
    assertThat(queue.calls)
        .containsExactly("prepare " + CALLER + " null", "xts " + CALLER + " " + USER);
    assertThat(post(reshaped())).asString().contains("NONCE_TAKEN");
  }

  @Test
  void oneRoundFreesTheKeysOfAllCommitsAndForgetsTheirCallers() {
    queue.statuses.put(relayed(SIGNED), StatusName.COMMITTED);
    queue.statuses.put(relayed(ofUser(1)), StatusName.INCLUDED);
    queue.calls.clear();
    assertThat(post(ofUser(2))).asString().contains("Failed", "OVERLOADED");
    queries.clear();

    relayer.follow(Duration.ZERO);
    relayer.follow(Duration.ZERO);

    assertThat(queries).containsExactly("store", "store");
    assertThat(queue.calls).hasSize(1);
    assertThat(relayer.stored(SIGNED.id()).caller()).isEmpty();
    relayed(ofUser(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"prepare", "xts"})
  void anOverloadedQueueMeansThatANewOrderIsNotTakenAndNothingCountsAgainstIt(String call) {
    queue.overloaded = call;
    for (var i = 0; i < 4; i++) {
      assertThat(post(SIGNED)).isEqualTo(new Outcome.Failed(later(Delay.OVERLOADED)));
    }
    assertThat(relayer.view.all()).isEmpty();

    queue.overloaded = "";
    relayed(SIGNED);
    assertThat(queue.calls.getLast()).endsWith(USER.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"prepare", "xts"})
  void anOrderThatWasTakenOutlastsAnOverload(String call) {
    end(relayed(SIGNED), StatusName.EXPIRED);
    queue.overloaded = call;
    assertThat(post(SIGNED)).isInstanceOf(Outcome.Kept.class);

    queue.overloaded = "";
    relayer.follow(RelayLifecycle.RETRY_DELAY);
    assertThat(relayer.stored(SIGNED.id()).state()).isInstanceOf(Relay.Relaying.class);
  }

  @ParameterizedTest
  @CsvSource({"prepare, admission-paused", "xts, admission-paused", "xts, queue-full"})
  void anOrderThatTheQueueDoesNotTakeYetGetsTheQueuesReason(String call, String problem) {
    queue.overloaded = call;
    queue.refusal = problem;
    for (var i = 0; i < 2; i++) {
      assertThat(post(SIGNED))
          .asString()
          .contains("QUEUE_CLOSED", "The queue takes no xT now. Later");
    }

    queue.overloaded = "";
    assertThat(post(SIGNED)).isInstanceOf(Outcome.Relayed.class);
  }

  @Test
  void anXtThatTheQueueLacksIsSubmittedAgainWithTheSameNames() {
    queue.statuses.remove(relayed(SIGNED));

    relayer.follow(Duration.ZERO);

    assertThat(queue.calls).hasSize(4);
    assertThat(queue.calls.getLast()).isEqualTo(queue.calls.get(1));
  }

  @Test
  void anAbortedOrderGetsOneMoreXtAndNoCopyOfItNamesItsUser() {
    end(relayed(SIGNED), StatusName.ABORTED);
    var second = relayed(SIGNED);
    assertThat(queue.calls.getLast()).endsWith("null");
    end(second, StatusName.ABORTED);

    assertThat(List.of(post(SIGNED), post(SIGNED)))
        .allSatisfy(it -> assertThat(it).asString().contains("keeps aborting"));
    relayed(reshaped());
    assertThat(queue.calls.getLast()).endsWith("null");
  }

  @Test
  void anOrderThatPaysFromItsProceedsNeedsAnAcceptedTokenAndNamesNoUser() {
    Function<Address, SignedOrder> paidIn =
        token ->
            Samples.signed(
                A,
                PERMIT,
                new OrdersContract.Order(
                    Samples.APP,
                    ORDER.data(),
                    USER,
                    A,
                    token,
                    BigInteger.TEN,
                    Samples.RECIPIENT,
                    Samples.FEE,
                    true));

    assertThat(post(paidIn.apply(Samples.APP))).asString().contains("TOKEN_NOT_ACCEPTED");
    relayed(paidIn.apply(Samples.TOKEN));

    assertThat(queue.calls.getLast()).isEqualTo("xts " + CALLER + " null");
  }

  @Test
  void emptyKeysArePassedOverAndNamed() {
    var first = SigningKey.fromHex(key(1)).address();
    queue.emptyOnB.addAll(List.of(first, SigningKey.fromHex(key(2)).address()));

    end(relayed(SIGNED), StatusName.COMMITTED);
    queue.calls.clear();
    end(relayed(ofUser(1)), StatusName.COMMITTED);

    assertThat(queue.calls).filteredOn(it -> it.startsWith("prepare")).hasSize(1);
    var gauges = relayer.meters.get("superblock.relayer.key.affordable.orders");
    assertThat(gauges.tags("chain", "902", "address", first.toString()).gauge().value()).isZero();
    queue.emptyOnB.add(SigningKey.fromHex(key(3)).address());
    assertThat(post(ofUser(2))).asString().contains("ROLLUP_UNAVAILABLE");
  }

  @Test
  void aSickRollupRefusesNewOrdersAndLetsTakenOnesWaitWithoutAKey() {
    end(relayed(SIGNED), StatusName.EXPIRED);
    queue.isSick = true;

    assertThat(post(ofUser(1))).isEqualTo(new Outcome.Failed(later(Delay.ROLLUP_UNAVAILABLE)));
    assertThat(post(SIGNED)).isInstanceOf(Outcome.Kept.class);
    assertThat(relayer.stored(SIGNED.id()).xt()).isEmpty();
  }

  @Test
  void theFeeMustCoverTheGasAndTheL1Fees() {
    queue.feeCap = 98;
    assertThat(post(SIGNED))
        .isEqualTo(
            new Outcome.Failed(
                new Failure.Refused(
                    Refusal.FEE_TOO_LOW, "The order's fee is 50, and its gas costs 51 now")));
    queue.feeCap = 96;
    relayed(SIGNED);
  }

  @Test
  void anOrderOutlastsARisingBaseFeeAndItsUserIsNotBlamed() {
    for (var feeCap : List.of(30, 90, 150)) {
      end(relayed(SIGNED), StatusName.EXPIRED);
      queue.feeCap = feeCap;
    }
    assertThat(post(SIGNED)).asString().contains("Kept", "FEE_TOO_LOW");

    queue.feeCap = 80;
    relayer.follow(RelayLifecycle.RETRY_DELAY);
    assertThat(relayer.stored(SIGNED.id()).state()).isInstanceOf(Relay.Relaying.class);
    assertThat(queue.calls.getLast()).endsWith(USER.toString());
  }

  @Test
  void anExpiredOrderGetsItsNextXtAtOnceHoweverOftenThatHappens() {
    relayed(SIGNED);
    for (var i = 0; i < 2 * RelayLifecycle.MAX_ABORTS; i++) {
      relayer.now = relayer.now.plusSeconds(1);
      relayer.report(SIGNED.id(), StatusName.EXPIRED);
      relayed(SIGNED);
    }
  }

  @Test
  void anXtWhoseWriteGotNoResponseKeepsItsKeyAndIsSubmitted() {
    relayer.fails = "store"::equals;
    relayer.losesResponses = true;
    assertThat(post(SIGNED)).isInstanceOf(Outcome.Unknown.class);
    relayer.fails = _ -> false;

    relayer.follow(Duration.ZERO);
    relayed(ofUser(1));

    assertThat(queue.calls).contains("xts " + CALLER + " " + USER);
  }

  @Test
  void aProcessCannotOverwriteWhatItsSuccessorHasStored() {
    var xt = relayed(SIGNED);
    DATABASE.execute("UPDATE relay SET version = version + 1, status = 'COMMITTED', open = false");

    relayer.report(xt, StatusName.EXPIRED);
    relayer.follow(Duration.ZERO);

    assertThat(post(SIGNED)).isEqualTo(new Outcome.Relayed(xt, false));
  }

  @Test
  void whatAnotherProcessHasStoredIsNoticedWithoutAWrite() {
    relayed(SIGNED);
    DATABASE.execute("UPDATE relay SET version = version + 1, status = 'COMMITTED', open = false");

    relayer.loop.compareWithStore();
    relayer.follow(Duration.ZERO);

    assertThat(relayer.view.all()).isEmpty();
  }

  @Test
  void anIdleRelayerNeitherQueriesNorCalls() {
    end(relayed(SIGNED), StatusName.COMMITTED);
    queries.clear();
    queue.calls.clear();

    IntStream.range(0, 20).forEach(_ -> relayer.follow(Duration.ofSeconds(1)));

    assertThat(queries).isEmpty();
    assertThat(queue.calls).isEmpty();
    assertThat(queue.reads).hasValue(0);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void anOutageOfTheQueueIsLoggedOnceAndSoIsItsEnd(CapturedOutput log) {
    relayed(SIGNED);
    end(relayed(ofUser(1)), StatusName.EXPIRED);

    queue.refusal = "service-unreachable";
    for (var isDown : List.of(true, false)) {
      queue.isQueueDown = isDown;
      IntStream.range(0, 10).forEach(_ -> relayer.follow(Duration.ofSeconds(2)));
    }

    assertThat(log.getAll()).containsOnlyOnce(" fails").containsOnlyOnce("works again");
  }

  @Test
  void anOrderWithAQuoteIsNeitherSimulatedNorPolled() {
    relayed(quoted(SIGNED));

    assertThat(queue.simulations).hasValue(0);
    assertThat(queue.calls)
        .containsExactly("prepare " + CALLER + " null", "xts " + CALLER + " " + USER);
    assertThat(relayer.view.all()).isEmpty();
    var quote = requireNonNull(requireNonNull(queue.lastCalls.get()).quote());
    assertThat(quote.calls())
        .containsExactly(
            XtQuote.QuotedCall.of(
                OrdersContract.address(Samples.MAILBOX),
                SIGNED.execution(),
                new XtQuote.QuotedGas(2 * 150_000 + OrderGas.AT_HOME, 266_666)));
    var withMinimum = new XtQuote.QuotedGas(150_000 + OrderGas.ELSEWHERE, 133_333);
    assertThat(quote.addedLegs())
        .containsExactly(
            new XtQuote.AddedLeg(Samples.B, List.of(A), A, List.of(200, 96, 0), withMinimum));
  }

  @Test
  void aQuoteIsIgnoredUnlessItFitsAndOneCallVerifiesTheOrder() {
    var other = Samples.order(Bytes.fromHex("0x5678"), Samples.RECIPIENT, Samples.FEE);
    var smartSignature = SIGNATURE.concat(SIGNATURE);
    for (var order :
        List.of(
            new SignedOrder(A, address(1), PERMIT, other, SIGNATURE, null, ORDERS),
            new SignedOrder(A, address(2), PERMIT, ORDER, smartSignature, null, ORDERS))) {
      end(relayed(quoted(order)), StatusName.COMMITTED);
    }
    queue.ordersAreValid = false;
    relayed(quoted(SIGNED));

    assertThat(queue.simulations).hasValue(3);
  }

  @Test
  void anOrderThatAbortsWithItsQuoteIsSimulatedAtOnceAndSoAreItsCallersNextOnes() {
    queue.afterWait = StatusName.ABORTED;
    var second = relayed(quoted(SIGNED));

    assertThat(queue.simulations).hasValue(1);
    assertThat(relayer.stored(SIGNED.id()).aborts()).isOne();
    assertThat(relayer.store.detailsOf(SIGNED.id()).request().toArray())
        .asString()
        .doesNotContain("quote");
    end(second, StatusName.COMMITTED);
    queue.afterWait = StatusName.COMMITTED;
    end(relayed(quoted(ofUser(1))), StatusName.COMMITTED);
    assertThat(queue.simulations).hasValue(2);

    relayer.orders.relay("192.0.2.2", quoted(ofUser(2)));
    relayer.now = relayer.now.plus(SkipRule.DISTRUST.plusSeconds(1));
    relayed(quoted(ofUser(3)));
    assertThat(queue.simulations).hasValue(2);
  }

  @Test
  void aQuoteCannotMakeTheRelayerPayMoreThanTheFee() {
    queue.quoteSurcharge = 1_000;
    end(relayed(quoted(SIGNED)), StatusName.COMMITTED);
    assertThat(relayer.stored(SIGNED.id()).cost().values()).containsOnly(Wei.of(6_000_000));
  }

  @Test
  void anOverloadedQueueRefusesAnOrderAndItsQuoteBeforeAnyRollupIsRead() {
    queue.overloaded = "prepare";

    assertThat(List.of(quote(route()), post(quoted(SIGNED))))
        .allSatisfy(it -> assertThat(it).asString().contains("OVERLOADED"));
    assertThat(queue.reads).hasValue(0);
  }

  @Test
  void aSignedOrderIsTakenWhileQuotesAreRefused() {
    queue.isBusy = true;

    assertThat(quote(route())).isEqualTo(new OrderQuotes.NotQuoted(later(Delay.OVERLOADED)));
    assertThat(post(quoted(SIGNED))).isInstanceOf(Outcome.Relayed.class);
  }

  @Test
  void aQuoteResetsTheBridgesAllowanceOnlyIfItFailsOtherwise() {
    assertThat(quote(route()))
        .isInstanceOfSatisfying(
            OrderQuotes.Quoted.class,
            it -> assertThat(requireNonNull(it.quote().quote()).calls()).hasSize(3));

    queue.leastCalls = 4;
    assertThat(quote(route())).isInstanceOf(OrderQuotes.Quoted.class);
    var bridge = BridgeContract.address(Samples.MAILBOX);
    assertThat(requireNonNull(queue.lastCalls.get()).legs().getFirst().calls().get(1).input())
        .isEqualTo(TokenContract.approve(bridge, BigInteger.ZERO));
  }

  @Test
  void aStoredOrderResumesWithItsSpenderAndOneOfFormat1WithVersion1() {
    queue.versions.replaceAll((_, _) -> VERSIONS);
    end(relayed(SIGNED), StatusName.EXPIRED);
    DATABASE.execute(
        "UPDATE relay SET request = convert_to((convert_from(request, 'UTF8')::jsonb - 'spender')::text, 'UTF8')");

    var restarted = relayer.restarted();
    restarted.follow(Duration.ZERO);
    assertThat(calledContract()).isEqualTo(VERSIONS.getLast().orders());

    restarted.report(SIGNED.id(), StatusName.EXPIRED);
    DATABASE.execute("UPDATE relay SET spender = NULL");
    restarted.follow(Duration.ZERO);
    assertThat(calledContract()).isEqualTo(VERSIONS.getFirst().orders());
  }

  @Test
  void aVersionThatARollupLacksIsRefusedWithItsNameUntilItIsDeployed() {
    var oldest = VERSIONS.getFirst();
    var order = SIGNED.withSpender(oldest.orders());
    var send = BridgeContract.send(Samples.B, Samples.TOKEN, BigInteger.TEN, USER);
    var transfer =
        new UnsignedOrder(A, USER, Samples.TOKEN, BigInteger.TEN, oldest.bridge(), send, ORDERS);
    assertThat(post(order)).asString().contains("VERSION_NOT_DEPLOYED", "Rollup 901");

    queue.versions.put(A, VERSIONS);
    assertThat(List.of(post(order), quote(transfer)))
        .allSatisfy(it -> assertThat(it).asString().contains("Rollup 902", "version 1"));
    assertThat(queue.calls).isEmpty();

    queue.versions.put(Samples.B, VERSIONS);
    relayed(order);
  }

  @Test
  void aSpenderMustBeAVersionThatCanRunTheOrder() {
    var inEther =
        new UnsignedOrder(A, USER, Address.ZERO, BigInteger.TEN, Samples.APP, Bytes.EMPTY, ORDERS);

    assertThat(
            List.of(
                post(SIGNED.withSpender(Samples.APP)),
                quote(route().withSpender(Samples.APP)),
                quote(route().withSpender(VERSIONS.getFirst().orders())),
                quote(route().asOnchain().withSpender(VERSIONS.getFirst().orders()))))
        .allSatisfy(it -> assertThat(it).asString().contains("WRONG_SPENDER"));
    assertThat(quote(inEther)).asString().contains("cannot spend ether");
  }

  private Address calledContract() {
    return requireNonNull(
        requireNonNull(queue.lastCalls.get()).legs().getFirst().calls().getFirst().to());
  }

  private static Failure later(Delay delay) {
    return new Failure.Delayed(delay, "Later");
  }

  private OrderQuotes.Result quote(UnsignedOrder order) {
    return relayer.quotes.quote(CALLER, order);
  }

  private static UnsignedOrder route() {
    var bridge = BridgeContract.address(Samples.MAILBOX);
    var request =
        new BridgeContract.Request(
            Samples.B,
            Samples.TOKEN,
            BigInteger.TEN,
            List.of(),
            A,
            Samples.TOKEN,
            BigInteger.ONE,
            USER);
    var data = BridgeContract.sendAndCall(request);
    return new UnsignedOrder(A, USER, Samples.TOKEN, BigInteger.TEN, bridge, data, ORDERS);
  }

  @Test
  void anOrderWithAPermitIsSimulatedOnce() {
    var approval = new SignedOrder.Approval(BigInteger.TEN, BigInteger.TEN, SIGNATURE, null);

    relayed(quoted(new SignedOrder(A, USER, PERMIT, ORDER, SIGNATURE, approval, ORDERS)));

    assertThat(queue.simulations).hasValue(1);
  }

  /** Adds the quote of the steps of {@link Samples#ORDER}. */
  private static SignedOrder quoted(SignedOrder order) {
    return order.withQuote(
        Samples.quoteOf(
            List.of(
                UnsignedCall.of(USER, Samples.TOKEN, Bytes.EMPTY),
                UnsignedCall.of(USER, Samples.APP, ORDER.data()))));
  }

  private void end(XtId xt, StatusName status) {
    relayer.report(xt, status);
    relayer.now = relayer.now.plus(RelayLifecycle.RETRY_DELAY);
  }

  private Outcome post(SignedOrder order) {
    return relayer.orders.relay(CALLER, order);
  }

  private XtId relayed(SignedOrder order) {
    return ((Outcome.Relayed) post(order)).xt();
  }

  private static SignedOrder ofUser(int user) {
    return new SignedOrder(A, address(user), PERMIT, ORDER, SIGNATURE, null, ORDERS);
  }

  private static SignedOrder reshaped() {
    return new SignedOrder(A, USER, PERMIT, ORDER, SIGNATURE.slice(0, 64), null, ORDERS);
  }
}
