package network.superblock.relayer;

import static java.util.Objects.requireNonNull;
import static network.superblock.relayer.jsonrpc.TransactionJson.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.resilience4j.ratelimiter.RateLimiter;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.superblock.api.ApiJson;
import network.superblock.contracts.MailboxContract;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.SkipRule;
import network.superblock.relayer.domain.terms.Budget;
import network.superblock.service.jsonrpc.JsonRpcMethods;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.service.security.Caller;
import network.superblock.testkit.SharedPostgres;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpHeaders;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

/** A wallet talks to a relayer that has a real Postgres, and a network that the test scripts. */
@Tag("acceptance")
class WalletRpcIT {

  private static final TestRepositories DATABASE =
      new TestRepositories(SharedPostgres.databaseOf(WalletRpcIT.class), RelayerApplication.NAME);
  private static final long GAS = 600_000;

  /** An xT may cost five million wei and an L1 fee on A, and six million and two L1 fees on B. */
  private static final long MOST_ON_B = 8_000_000;

  private static final SponsorProperties SPONSOR =
      new SponsorProperties(BigInteger.valueOf(4 * MOST_ON_B), List.of(Samples.APP), false, GAS);

  @AutoClose private TestRelayer relayer = new TestRelayer(DATABASE, 32, SPONSOR);
  private final ScriptedNetwork network = relayer.network;
  private JsonRpcMethods rpc = relayer.wallets.on(Samples.A);
  private String caller = "192.0.2.1";

  @ParameterizedTest
  @ValueSource(
      strings = {ScriptedNetwork.CROSSING, ScriptedNetwork.CATCHING, ScriptedNetwork.SWALLOWING})
  void aReadCrossesOnAnyBlockOfTheLastHalfMinuteAndElseSaysWhyNot(String input) {
    var call = Map.of("to", Samples.APP, "data", input);
    var recent = ScriptedNetwork.HEAD - 30;
    var hash = AbiWord.of(recent);
    for (var block :
        List.of(
            "latest",
            hex(recent),
            recent,
            hash,
            Map.of("blockHash", hash),
            Map.of("blockNumber", hex(recent)))) {
      assertThat(call("eth_call", call, block).asString()).isEqualTo("0x");
    }

    assertThatThrownBy(() -> call("eth_call", call, hex(recent - 1)))
        .hasMessageContaining("30 seconds old");
    assertThatThrownBy(
            () -> call("eth_call", call, "latest", Map.of(Samples.APP.toString(), Map.of())))
        .hasMessageContaining("overrides");
    network.overloaded = "prepare";
    assertRetryable(() -> call("eth_call", call, "latest"), "Later");
  }

  @Test
  void anEstimateCrossesOnARecentBlock() {
    var call = Map.of("to", Samples.APP, "data", ScriptedNetwork.CROSSING);

    assertThat(call("eth_estimateGas", call, hex(ScriptedNetwork.HEAD - 20)).asString())
        .isEqualTo(hex(500_000));
  }

  @Test
  void aTransactionThatFollowsItsEstimateIsNotSimulatedAgain() {
    // The first transaction measures the sponsor's own call.
    cancel(send(crossing(50, 0, 10)));
    estimate(51);

    send(crossing(51, 0, 10));

    assertThat(network.simulations).hasValue(2);
  }

  @Test
  void aSignedTransactionIsTakenWhileEstimatesAreRefused() {
    network.isBusy = true;

    assertRetryable(() -> estimate(50), "Later");
    send(crossing(50, 0, 10));

    assertThat(network.simulations).hasValue(1);
  }

  @Test
  void anEstimateCountsOnlyBrieflyAndForItsOwnCallerSenderAndGas() {
    cancel(send(crossing(50, 0, 10)));
    List.of(51, 52, 53).forEach(this::estimate);
    network.simulations.set(0);

    cancel(send(crossing(54, 0, 10)));
    cancel(send(transaction(51, 0, 10, 499_999, ScriptedNetwork.CROSSING)));
    caller = "192.0.2.2";
    cancel(send(crossing(52, 0, 10)));
    caller = "192.0.2.1";
    relayer.now = relayer.now.plus(SkipRule.ESTIMATE_LIFETIME).plusMillis(1);
    send(crossing(53, 0, 10));

    assertThat(network.simulations).hasValue(4);
  }

  private void estimate(int user) {
    var from = SigningKey.fromHex(Samples.key(user)).address();
    call(
        "eth_estimateGas",
        Map.of("from", from, "to", Samples.APP, "data", ScriptedNetwork.CROSSING));
  }

  /** Ends a transaction's xT, which frees its part of the budget. */
  private void cancel(Hash32 transaction) {
    relayer.report(transaction, StatusName.CANCELLED);
  }

  @Test
  void aReadThatStaysOnItsRollupKeepsItsBlock() {
    assertThat(call("eth_call", Map.of("to", Samples.APP), "0x5").asString()).isEqualTo("0x5");
    assertThat(network.calls).isEmpty();
  }

  @Test
  void paymentsPassWithoutPostgresAndThePendingNonceOmitsNothing() {
    send(crossing(50, 0, 10));
    assertThat(pendingNonce(50)).isEqualTo("0x1");
    relayer.fails = _ -> true;

    send(payment(51, 0, 10));
    send(payment(50, 1, 10));

    assertThat(network.mempool).hasSize(2);
    assertThat(pendingNonce(52)).isEqualTo("0x0");
    assertThat(call("eth_getTransactionByHash", AbiWord.of(1)).isNull()).isTrue();
    assertRetryable(() -> pendingNonce(50), "database");
    assertRetryable(() -> send(crossing(52, 0, 10)), "database");
  }

  @Test
  void aTransactionWhoseWriteFailedIsStoredWhenItIsSentAgain() {
    var transaction = crossing(50, 0, 10);
    relayer.fails = "store"::equals;
    assertRetryable(() -> send(transaction), "database");
    relayer.fails = _ -> false;
    assertRetryable(() -> send(transaction), "database");

    relayer.follow(Duration.ZERO);
    send(transaction);

    assertThat(relayer.stored(transaction.hash()).state()).isInstanceOf(Relay.Relaying.class);
  }

  @Test
  void postgresRefusesAnOrderAndATransactionOnOneKey() {
    var hash = send(crossing(50, 0, 10));

    assertThatThrownBy(() ->
            DATABASE.execute(
                """
                INSERT INTO relay SELECT 'other', 'ORDER', chain, account, nonce, version, caller, status, open, aborts,
                  cost, received_at, give_up_at, retry_at, sender, xt, changed_at, request, signed_xt FROM relay
                """))
        .hasMessageContaining("one_xt_for_each_key");
    assertThat(relayer.stored(hash).xt()).isPresent();
  }

  @Test
  void aPausedQueueRefusesATransactionWithTheCauseAndTakesItAfterwards() {
    var held = send(crossing(51, 0, 10));
    network.overloaded = "xts";
    network.refusal = "admission-paused";
    network.isPaused = true;

    for (var refused : List.of(crossing(50, 0, 10), crossing(50, 1, 10), crossing(51, 0, 20))) {
      assertRetryable(() -> send(refused), "The queue takes no xT now");
    }
    assertThat(relayer.view.all()).map(Relay::id).containsExactly(held);
    assertThat(pendingNonce(50)).isEqualTo("0x0");

    network.overloaded = "";
    network.isPaused = false;
    assertThat(relayer.stored(send(crossing(50, 0, 10))).xt()).isPresent();
    assertThat(network.mempool).isEmpty();
  }

  @Test
  void requestsForAReceiptWaitForItsXtWithoutAPermitOrACall() {
    var hash = send(crossing(50, 0, 10));
    network.reads.set(0);

    var receipts =
        IntStream.range(0, 200)
            .mapToObj(_ -> request("eth_getTransactionReceipt", hash).toFuture())
            .toList();
    assertThat(pendingNonce(52)).isEqualTo("0x0");
    assertThat(network.reads).hasValue(1);

    network.hasReceipts = true;
    relayer.report(hash, StatusName.COMMITTED);
    relayer.report(hash, StatusName.INCLUDED);
    assertThat(receipts).allMatch(it -> it.join().has("gasUsed"));
  }

  @Test
  void aCommittedTransactionGoesToTheMempoolOnlyIfItsXtBreaks() {
    var hash = send(crossing(50, 0, 10));
    relayer.report(hash, StatusName.COMMITTED);

    relayer.follow(Duration.ofHours(2));
    assertThat(network.mempool).isEmpty();
    assertThatThrownBy(() -> send(payment(50, 0, 20))).hasMessageContaining("has committed");

    relayer.report(hash, StatusName.BROKEN);
    relayer.follow(Duration.ZERO);
    assertThat(network.mempool).hasSize(1);
  }

  @Test
  void aDelegatingTransactionTakesTwoNoncesAndNeverGoesToTheMempoolWithoutItsXt() {
    var transaction = delegating(crossing(50, 0, 10));
    var hash = send(transaction);
    assertThat(
            requireNonNull(network.lastCalls.get())
                .legs()
                .getFirst()
                .calls()
                .getLast()
                .authorizations())
        .isEqualTo(transaction.body().authorizations());
    assertThat(pendingNonce(50)).isEqualTo("0x2");
    assertThat(call("eth_getTransactionByHash", hash).at("/authorizationList/0/nonce").asString())
        .isEqualTo("0x1");

    relayer.report(hash, StatusName.COMMITTED);
    relayer.report(hash, StatusName.BROKEN);
    relayer.follow(Duration.ZERO);
    relayer.follow(Duration.ofHours(2));

    assertThatThrownBy(() -> send(transaction)).hasMessageContaining("replace or cancel");
    assertThat(network.mempool).isEmpty();
  }

  @Test
  void aDelegatingTransactionBehindAGapIsJudgedOnlyWhenItsNonceIsNext() {
    send(delegating(transaction(50, 1, 10, GAS, "0x01")));
    assertThat(network.mempool).isEmpty();

    network.nonce = 1;
    relayer.follow(Duration.ofSeconds(2));
    assertThat(network.mempool).hasSize(1);
  }

  @Test
  void aMalformedAuthorizationIsRefusedWithItsField() {
    var entry = Map.of("chainId", "0x1", "address", Samples.APP, "nonce", "0x0");
    var call =
        Map.of(
            "to",
            Samples.APP,
            "data",
            ScriptedNetwork.CROSSING,
            "authorizationList",
            List.of(entry));

    assertThatThrownBy(() -> call("eth_estimateGas", call)).hasMessageContaining("yParity");
  }

  /** Adds the authorization of user 50 to one of that user's transactions. */
  private static SignedTransaction delegating(SignedTransaction plain) {
    var key = SigningKey.fromHex(Samples.key(50));
    var own = Authorization.sign(Samples.A, Samples.APP, plain.nonce() + 1, key);
    return SignedTransaction.sign(plain.body().withAuthorizations(List.of(own)), key, Samples.A);
  }

  @Test
  void aTransactionThatSwallowsTheRevertGetsAnXtAndNeverGoesToTheMempool() {
    var transaction = transaction(50, 0, 10, GAS, ScriptedNetwork.SWALLOWING);
    var hash = send(transaction);
    assertThat(relayer.stored(hash).xt()).isPresent();

    relayer.report(hash, StatusName.COMMITTED);
    relayer.report(hash, StatusName.BROKEN);
    relayer.follow(Duration.ZERO);
    relayer.follow(Duration.ofHours(2));

    assertThatThrownBy(() -> send(transaction)).hasMessageContaining("replace or cancel");
    assertThat(network.mempool).isEmpty();
  }

  @Test
  void aLocalCallWorksOnASequencerThatCannotSayWhetherItCrosses() {
    network.missingMethod = MailboxContract.CROSSING_METHOD;

    assertThat(call("eth_call", Map.of("to", Samples.APP), "0x5").asString()).isEqualTo("0x5");
  }

  @Test
  void aHeldTransactionRunsAsSoonAsItsNonceIsNext() {
    var hash = send(crossing(50, 1, 10));
    relayer.follow(Duration.ofMinutes(20));
    assertThat(relayer.stored(hash).xt()).isEmpty();

    network.nonce = 1;
    relayer.follow(Duration.ofSeconds(1));

    assertThat(relayer.stored(hash).xt()).isPresent();
  }

  @Test
  void aSpeedUpCostsNoBudgetAndFreesItsKeyOnceTheOldXtIsGone() {
    var old = send(crossing(50, 0, 10));
    for (var price = 20; price < 10_000; price *= 2) {
      var fast = send(crossing(50, 0, price));
      assertThat(network.calls.get(network.calls.size() - 2)).startsWith("cancellation");
      assertThat(relayer.stored(fast).xt().orElseThrow().sender())
          .isNotEqualTo(relayer.stored(old).xt().orElseThrow().sender());
      relayer.report(old, StatusName.CANCELLED);
      old = fast;
    }
    assertThat(relayer.view.all()).hasSize(1);
  }

  @Test
  void aCallerGetsHalfOfTheBudgetWhichCountsWhatIsAtRiskOrWasSpent() {
    var first = send(crossing(50, 0, 10));
    var second = send(crossing(51, 0, 10));
    assertRetryable(() -> send(crossing(52, 0, 10)), "Your share");
    caller = "192.0.2.2";
    send(crossing(52, 0, 10));
    caller = "192.0.2.3";
    send(crossing(53, 0, 10));
    caller = "192.0.2.4";
    assertRetryable(() -> send(crossing(54, 0, 10)), "The sponsor's budget");

    network.hasReceipts = true;
    for (var hash : List.of(first, second)) {
      relayer.report(hash, StatusName.INCLUDED);
      relayer.report(hash, StatusName.INCLUDED);
    }
    assertThat(relayer.stored(first).cost())
        .containsEntry(Samples.B, Wei.of(2_000_000 + ScriptedNetwork.GAS_USED));
    send(crossing(54, 0, 10));
    relayer.queries.clear();
    assertRetryable(() -> send(crossing(55, 0, 10)), "budget");
    assertThat(relayer.queries).containsExactly("withNonce");
    relayer = relayer.restarted();
    rpc = relayer.wallets.on(Samples.A);
    assertRetryable(() -> send(crossing(55, 0, 10)), "budget");
    relayer.now = relayer.now.plus(Budget.PERIOD);
    caller = "192.0.2.5";
    send(crossing(55, 0, 10));
  }

  @Test
  void neitherPruningNorAReloadReadsTheDaysRelays() {
    DATABASE.execute(
        """
        INSERT INTO relay SELECT int8send(n), 'SPONSORED', 1, '', n, 1, '', 'ENDED', false, 0, '{"1": 1}',
          at, at, NULL, NULL, NULL, at, '', ''
        FROM generate_series(1, 10000) n, LATERAL (SELECT '%s'::timestamptz - n * interval '8s' AS at) x;
        ANALYZE relay
        """
            .formatted(relayer.now));
    var table = relayer.table;

    for (var work :
        List.of(
            table.prune(relayer.now.minus(Duration.ofDays(1))),
            table.forgetCallers(relayer.now.minus(Budget.PERIOD)),
            table.openVersions(),
            table.current(relayer.now))) {
      assertThat(DATABASE.rowsReadBy(work)).isLessThan(100);
    }
  }

  @Test
  void theSponsorBoundsTheGasOnOtherRollups() {
    assertThatThrownBy(() -> send(transaction(50, 0, 10, GAS + 1, ScriptedNetwork.CROSSING)))
        .hasMessageContaining("too high there");
  }

  @Test
  void aSynchronousSendReturnsTheReceiptOrTheHash() {
    var transaction = crossing(50, 0, 10);

    assertThatThrownBy(() -> call("eth_sendRawTransactionSync", transaction.raw(), 300))
        .isInstanceOfSatisfying(
            JsonRpcException.class,
            e -> assertThat(e.code() + " " + e.data()).isEqualTo("4 " + transaction.hash()));
    network.hasReceipts = true;
    assertThat(call("eth_sendRawTransactionSync", transaction.raw(), "0x4e20").has("gasUsed"))
        .isTrue();
    assertThat(call("eth_sendRawTransactionSync", transaction.raw(), -1).has("gasUsed")).isTrue();
  }

  @Test
  void aSynchronousSendRefusesANonceGapAndCountsHeldTransactions() {
    var _ = send(crossing(50, 0, 10));

    for (var gapped : List.of(crossing(50, 2, 10), payment(50, 2, 10))) {
      assertThatThrownBy(() -> call("eth_sendRawTransactionSync", gapped.raw(), 300))
          .isInstanceOfSatisfying(
              JsonRpcException.class,
              e -> assertThat(e.code() + " " + e.data()).isEqualTo("6 0x1"));
      assertThat(network.mempool).doesNotContain(gapped.raw().toString());
    }
    var _ = send(crossing(50, 1, 10));
    assertThat(pendingNonce(50)).isEqualTo("0x2");
  }

  private static void assertRetryable(ThrowingCallable call, String reason) {
    assertThatThrownBy(call).hasMessageContainingAll(reason, "-32005");
  }

  private String pendingNonce(int user) {
    return call(
            "eth_getTransactionCount", SigningKey.fromHex(Samples.key(user)).address(), "pending")
        .asString();
  }

  private Hash32 send(SignedTransaction signed) {
    return Hash32.fromHex(call("eth_sendRawTransaction", signed.raw()).asString());
  }

  private JsonNode call(String method, Object... parameters) {
    return requireNonNull(request(method, parameters).block());
  }

  private Mono<JsonNode> request(String method, Object... parameters) {
    var who =
        new Caller(
            CallerName.parse(caller),
            RateLimiter.ofDefaults("test"),
            true,
            HttpHeaders.EMPTY,
            false);
    return rpc.call(who, method, ApiJson.MAPPER.valueToTree(parameters));
  }

  private static SignedTransaction crossing(int user, long nonce, long price) {
    return transaction(user, nonce, price, GAS, ScriptedNetwork.CROSSING);
  }

  private static SignedTransaction payment(int user, long nonce, long price) {
    return transaction(user, nonce, price, 21_000, "0x");
  }

  private static SignedTransaction transaction(
      int user, long nonce, long price, long gas, String input) {
    var body =
        Transaction.call(
            nonce, gas, Wei.of(price), Wei.of(price), Samples.APP, Bytes.fromHex(input));
    return SignedTransaction.sign(body, SigningKey.fromHex(Samples.key(user)), Samples.A);
  }
}
