package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;
import static network.superblock.testkit.ProblemAssertions.assertProblem;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import network.superblock.api.ApiJson;
import network.superblock.api.Problem;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedTransaction;
import network.superblock.api.xt.TransactionPosition;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.XtSigner;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.StatusName;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.TestNetwork;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sequencers are scripted here. {@code WalletsIT} signs and commits prepared xTs. */
@Timeout(240)
@Tag("acceptance")
class PreparationIT {

  private static final String PATH = "/api/v1/xts/prepare";
  private static final long USED = 50_000;
  private static final long BASE_FEE = 1_000;
  private static final Address APP = Address.fromHex("a9".repeat(20));
  private static final Address ROUTER = CallRouterContract.address(TestNetwork.MAILBOX);
  private static final MailboxMessage CALL =
      new MailboxMessage(
          new MailboxHeader(A, B, ROUTER, ROUTER, Hash32.ZERO, Bytes.EMPTY), Bytes.of((byte) 0));
  private static final SimulatedLeg REVERTED =
      new SimulatedLeg(
          new SimulationResult.Failed(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "no")),
          List.of(),
          true);

  private final QueueScene scene = QueueScene.shared();
  private final RawHttp raw = scene.service.raw();
  private final Wallet wallet = new Wallet(710);
  private final UnsignedCall call = callOf(wallet, null);
  private final ScriptedSequencer onA = new ScriptedSequencer();
  private final ScriptedSequencer onB = new ScriptedSequencer();

  @BeforeEach
  void register() {
    scene.registry.sequencers.put(A, onA.endpoint());
    scene.registry.sequencers.put(B, onB.endpoint());
    for (var sequencer : List.of(onA, onB)) {
      sequencer.measures(query -> using(USED, query.calls().size()));
      sequencer.knowsSenders(0, Long.MAX_VALUE);
      sequencer.announces(0, Wei.of(BASE_FEE), L1Fees.NONE);
    }
  }

  @AfterEach
  void close() {
    scene.clear();
    onA.close();
    onB.close();
  }

  @Test
  void fillsInGasFeesAndTheBinding() {
    var prepared = prepare(call);

    var first = firstOfLeg(prepared, 0);
    var binding = requireNonNull(prepared.binding());
    assertThat(first.gas()).isEqualTo(USED * 3 / 2 + 6_200);
    var tip = first.maxPriorityFeePerGas();
    assertThat(
            CoordinatorCost.checkTips(
                1, List.of(), Wei.of(tip * USED), USED, Wei.of(1_500), L1Fees.NONE))
        .isEmpty();
    assertThat(first.maxFeePerGas()).isEqualTo(2 * BASE_FEE + tip);
    assertThat(first.accessList().getFirst().storageKeys()).startsWith(binding.hash());
    assertThat(binding.deadline())
        .isEqualTo(scene.network.clock().instant().getEpochSecond() + 600);
    assertThat(prepared.unsafeAlone()).hasSize(2);
  }

  @Test
  void onlyAnApprovalOfTheBridgeOrOfPermit2IsSafeWithoutTheMailbox() {
    var from = wallet.address();
    var token = Address.fromHex("70".repeat(20));
    var bridge = BridgeContract.address(TestNetwork.MAILBOX);
    var oldest = AppContracts.all(TestNetwork.MAILBOX).getFirst();
    var approval = TokenContract.approve(bridge, BigInteger.TEN);
    var tag = Bytes.fromHex("6170700300" + "8021".repeat(8));
    var onTheToken =
        List.of(
            UnsignedCall.of(from, token, approval),
            UnsignedCall.of(from, token, TokenContract.approve(Permit2.ADDRESS, BigInteger.TEN)),
            UnsignedCall.of(from, token, TokenContract.approve(token, BigInteger.TEN)),
            UnsignedCall.of(from, token, TokenContract.transfer(bridge, BigInteger.TEN)),
            UnsignedCall.of(from, token, approval.slice(0, approval.size() - 1)),
            new UnsignedCall(from, token, "1", approval, null, null, null),
            UnsignedCall.of(from, token, TokenContract.approve(oldest.bridge(), BigInteger.TEN)),
            UnsignedCall.of(from, token, approval.concat(tag)));
    var calls = request(onTheToken, onTheToken.getFirst());
    var unsafe = Stream.of(2, 3, 4, 5).map(index -> new TransactionPosition(A, index)).toList();

    var prepared = prepare(calls);

    assertThat(prepared.unsafeAlone()).isEqualTo(unsafe);
    var signer = new XtSigner(TestNetwork.MAILBOX, List.of(wallet.key()), scene.network.clock());
    var xt = signer.allowingUnsafeAlone().sign(calls, prepared);
    for (var sequencer : List.of(onA, onB)) {
      sequencer.measures(query -> using(USED, query.size()));
    }
    assertThat(scene.client.xts().simulate(XtSubmission.of(xt)).unsafeAlone()).isEqualTo(unsafe);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPreparedXtIsNotSimulatedSoloAgain(boolean raisesFeeCaps) {
    var newcomer = new Wallet(raisesFeeCaps ? 7130 : 713);
    var own = callOf(newcomer, null);
    var calls = request(List.of(own, own), own);
    var signer =
        new XtSigner(TestNetwork.MAILBOX, List.of(newcomer.key()), scene.network.clock())
            .allowingUnsafeAlone();
    var prepared = prepare(calls);
    var xt = raisesFeeCaps ? signer.signUnique(calls, prepared) : signer.sign(calls, prepared);
    var rounds = onA.singleRounds();

    scene.submit(xt);
    scene.awaitOffer(xt.id());
    assertThat(onA.singleRounds()).isEqualTo(rounds);
  }

  @Test
  void resultsAloneTakeOneSimulationOfEachLegAndNoFunds() {
    onA.knowsSenders(0, 0);
    onA.measures(_ -> accessing(new MailboxAccess.Written(CALL), USED));
    onB.measures(_ -> accessing(new MailboxAccess.Consumed(CALL), USED + 1));

    var predicted = scene.client.xts().predictFor("203.0.113.7", request(List.of(call), call));

    assertThat(predicted.wouldCommit()).isTrue();
    assertThat(predicted.binding()).isNull();
    assertThat(predicted.legs())
        .allMatch(leg -> leg.transactions().isEmpty())
        .extracting(leg -> leg.results().getFirst().gasUsed())
        .containsExactly(USED, USED + 1);
    assertThat(List.of(onA, onB)).allMatch(it -> it.singleRounds() == 1);

    onB.measures(_ -> REVERTED);
    assertThat(scene.client.xts().predictFor("203.0.113.7", request(List.of(call), call)).reason())
        .extracting(XtReason::cause)
        .isEqualTo(VoteRefusal.Cause.EXECUTION_FAILED);
  }

  @Test
  void theTipCoversPricesThatRiseByHalfAndNoMore() {
    var prices = new L1Fees(Wei.of(5_000_000_000_000L), Wei.of(7_000_000), Wei.of(900_000));
    onA.announces(0, Wei.of(BASE_FEE), prices);

    var tip = firstOfLeg(prepare(call), 0).maxPriorityFeePerGas();

    var owed = CoordinatorCost.of(1, List.of(), Wei.of(BASE_FEE), prices).amount().doubleValue();
    assertThat(tip * USED / owed).isBetween(1.5, 1.51);
  }

  @Test
  void theSignerMustOwnItsL1FeeToo() {
    onA.announces(0, Wei.of(BASE_FEE), new L1Fees(Wei.of(5_000_000_000_000L), Wei.ZERO, Wei.ZERO));
    var prepared = prepare(call);
    var first = firstOfLeg(prepared, 0);
    var l1Fee =
        Long.parseLong(requireNonNull(prepared.legs()).getFirst().results().getFirst().l1Fee());
    var needed = requireNonNull(first.gas()) * first.maxFeePerGas() + l1Fee;

    assertThat(l1Fee).isPositive();
    onA.knowsSenders(0, needed);
    assertThat(prepare(call).wouldCommit()).isTrue();
    onA.knowsSenders(0, needed - 1);

    assertThat(requireNonNull(prepare(call).reason()).detail()).contains("insufficient funds");
  }

  @Test
  void aQuoteObeysTheOperatorsPolicy() {
    onA.policy = new LegPolicy(true, Wei.of(7_000_000), 50, LegPolicy.Throttle.NONE, false);
    onA.announces(0, Wei.of(BASE_FEE), L1Fees.NONE);
    assertThat(firstOfLeg(prepare(call), 0).maxPriorityFeePerGas()).isEqualTo(7_000_000);

    onA.policy = onA.policy.with(new LegPolicy.Throttle(150, 2_000));
    onA.announces(0, Wei.of(BASE_FEE), L1Fees.NONE);
    assertThatThrownBy(() -> prepare(call)).hasMessageContaining("150 bytes in a transaction");
  }

  @Test
  void noncesFollowTheMempoolAndSkipWaitingXts() {
    var other = new Wallet(711);
    scene.registry.sequencers.clear();
    var waiting = other.xt(A, B);
    assertQueued(scene.client, waiting);
    register();
    onB.knowsSenders(7, Long.MAX_VALUE);
    var own = callOf(other, null);

    // The waiting xT has the nonce 1, so the gap before it has room for one transaction.
    assertThat(noncesOf(prepare(request(List.of(own), own)))).containsExactly(0L, 7L);
    assertThat(requireNonNull(prepare(request(List.of(own, own), own)).reason()).detail())
        .contains("nonce 1 of " + other.address(), "fill the gap from nonce 0");
    assertThat(noncesOf(prepare(request(List.of(withNonce(own, 0), own), own))))
        .containsExactly(0L, 1L, 7L);
    var apart = List.of(withNonce(own, 2), withNonce(own, 5));
    assertThat(requireNonNull(prepare(request(apart, own)).reason()).detail())
        .contains("follows nonce 2 with 5");

    // Now the xT is next, and only the sequencer knows of the transactions behind it.
    onA.knowsSenders(1, Long.MAX_VALUE);
    onA.gives("eth_getTransactionCount", "\"0x4\"");
    assertThat(firstOfLeg(prepare(own), 0).nonce()).isEqualTo(4);
  }

  @Test
  void oneNamedTipCountsForAllTransactionsThatNameNone() {
    crosses(USED);
    var bid = 1_000_000_000L;
    var data = TokenContract.transfer(APP, BigInteger.ONE);
    LongFunction<UnsignedCall> bidding =
        tip -> new UnsignedCall(wallet.address(), APP, null, data, null, null, tip);
    var calls = UnsignedXt.of(A, bidding.apply(bid));

    var simulated = prepare(calls);
    var quoted = prepare(calls.withQuote(simulated.quote()));

    assertThat(quoted.reusesQuote()).isTrue();
    for (var prepared : List.of(simulated, quoted)) {
      assertThat(firstOfLeg(prepared, 1).maxPriorityFeePerGas()).isEqualTo(bid);
      assertThat(firstOfLeg(prepared, 1).maxFeePerGas()).isEqualTo(2 * BASE_FEE + bid);
    }
    register();
    var mixed = prepare(request(List.of(bidding.apply(2 * bid), call), bidding.apply(bid)));
    assertThat(requireNonNull(mixed.legs()).getFirst().transactions())
        .extracting(PreparedTransaction::maxPriorityFeePerGas)
        .containsExactly(2 * bid, bid);
  }

  @Test
  void anAuthorizationIsSimulatedAndSignedAndUsesUpANonce() {
    var user = new Wallet(715);
    var plain = swap(user, 1).legs().getFirst().calls().getFirst();
    var own = List.of(Authorization.sign(A, APP, 1, user.key()));
    var calls = request(List.of(plain.withAuthorizations(own)), plain);
    onA.measures(query ->
        query.calls().getFirst().authorizations().equals(own)
            ? using(USED, query.size())
            : REVERTED);

    var prepared = prepare(calls);

    assertThat(noncesOf(prepare(request(List.of(plain.withAuthorizations(own), plain), plain))))
        .containsExactly(0L, 2L, 0L);
    var signer = new XtSigner(TestNetwork.MAILBOX, List.of(user.key()), scene.network.clock());
    var xt = signer.allowingUnsafeAlone().sign(calls, prepared);
    assertThat(xt.transactionsOn(A).getFirst().get(0)).isEqualTo((byte) 4);
    assertQueued(scene.client, xt);
    assertThat(scene.client.xts().nonces(A, user.address(), 0)).containsExactly(0L, 1L);
  }

  @Test
  void anAuthorizationThatTheRollupWouldSkipIsRefused() {
    var plain = swap(wallet, 1).legs().getFirst().calls().getFirst();
    var other = new Wallet(716);
    Function<Authorization, UnsignedCall> with = it -> plain.withAuthorizations(List.of(it));

    var sameNonce = prepare(with.apply(Authorization.sign(A, APP, 0, wallet.key())));
    var ahead = prepare(with.apply(Authorization.sign(A, APP, 1, other.key())));

    assertThat(requireNonNull(sameNonce.reason()).detail()).contains("sign it with nonce 1");
    assertThat(requireNonNull(ahead.reason()).detail())
        .contains(other.address().toString(), "sign it with nonce 0");
    assertThat(prepare(with.apply(Authorization.sign(A, APP, 0, other.key()))).wouldCommit())
        .isTrue();
    var forB = with.apply(Authorization.sign(B, APP, 1, wallet.key()));
    var response = prepareJson(ApiJson.MAPPER.writeValueAsString(forB), "");
    assertProblem(response, 400, "malformed-body");
    assertThat(response.as(Problem.class).detail()).contains("not signed for chain " + A);
  }

  @Test
  void aCallWithAnAuthorizationNeitherGetsNorUsesAQuote() {
    crosses(USED);
    var quote = requireNonNull(prepare(swap(wallet, 1)).quote());
    var plain = swap(wallet, 1).legs().getFirst().calls().getFirst();
    var delegating = plain.withAuthorizations(List.of(Authorization.sign(A, APP, 1, wallet.key())));

    var prepared = prepare(UnsignedXt.of(A, delegating).withQuote(quote));

    assertThat(prepared.wouldCommit()).isTrue();
    assertThat(prepared.reusesQuote()).isFalse();
    assertThat(prepared.quote()).isNull();
  }

  @Test
  void aCancelledXtFreesItsNoncesBeforeItsSlotEnds() {
    var other = new Wallet(712);
    scene.registry.resetSequencers();
    var cancelled = other.xt(A, B);
    assertQueued(scene.client, cancelled);
    scene.awaitOffer(cancelled.id());
    register();
    onA.knowsSenders(1, Long.MAX_VALUE);

    assertThat(scene.client.xts().cancelAsOperator(cancelled.id()).status())
        .isEqualTo(StatusName.CANCELLING);

    assertThat(scene.client.xts().nonces(A, other.address(), 0)).isEmpty();
    assertThat(firstOfLeg(prepare(callOf(other, null)), 0).nonce()).isEqualTo(1);
  }

  @Test
  void theHeaviestCallGetsNoMoreGasThanALegMayHave() {
    behaves(_ -> using(LegBudget.GAS_USED, 1));

    assertThat(firstOfLeg(prepare(call), 0).gas()).isEqualTo(LegBudget.GAS_LIMITS);
  }

  @Test
  void raisesTheGasUntilTheCallDoesWhatItDidWithAllTheGas() {
    // It reverts below 100,000 gas, and catches the failure of an inner call below 1,000,000.
    behaves(gas -> gas < 100_000 ? REVERTED : using(gas < 1_000_000 ? USED / 2 : USED, 1));

    assertThat(firstOfLeg(prepare(call), 0).gas()).isBetween(1_006_200L, 2_000_000L);
  }

  @Test
  void saysWhyTheCallsWouldNotCommit() {
    onB.knowsSenders(0, 1);
    var poor = prepare(call);
    assertThat(requireNonNull(poor.reason()).detail()).contains("insufficient funds");
    assertThat(requireNonNull(poor.reason()).chains()).containsExactly(B);

    behaves(_ -> REVERTED);
    var reverted = raw.post(PATH, request(List.of(call), call));
    assertThat(reverted.json().propertyNames()).containsExactlyInAnyOrder("wouldCommit", "reason");
    assertThat(requireNonNull(reverted.as(PreparedXt.class).reason()).cause())
        .isEqualTo(VoteRefusal.Cause.EXECUTION_FAILED);
  }

  @Test
  void aSequencersAbsurdResponseIsItsOwnFailure() {
    onB.announces(0, Wei.of(Long.MAX_VALUE).times(512), L1Fees.NONE);
    assertRefused(() -> prepare(call), 502, "sequencer-declined");

    register();
    behaves(_ -> using(USED, 2));
    assertRefused(() -> prepare(call), 502, "sequencer-declined");

    var honest = "\"result\":" + SimulationJson.write(using(USED, 1));
    onA.responds(honest);
    assertThat(prepare(call).wouldCommit()).isTrue();
    var large = "0x" + "00".repeat(SimulatedLeg.RESULT_BYTES + 1);
    for (var absurd :
        List.of(honest.replace("" + USED, "" + Long.MAX_VALUE), honest.replace("0x", large))) {
      onA.responds(absurd);
      assertRefused(() -> prepare(call), 502, "sequencer-declined");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "value":"-1"       |                     | malformed-body
          "value":1e30       |                     | malformed-body
          "gas":5            |                     | malformed-body
          "nonce":-1         |                     | malformed-body
          "gasPrice":1       |                     | malformed-body
          "data":"0x"        | ,"deadline":5       | bad-deadline
          "data":"0x"        | ,"deadline":-5      | malformed-body
          """)
  void refusesBadInput(String field, String rest, String problem) {
    var response =
        prepareJson(callJson().replace("}", "," + field + "}"), rest == null ? "" : rest);

    assertThat(response.as(Problem.class).name()).isEqualTo(problem);
  }

  @Test
  void refusesWhatIsTooLarge() {
    var tooMany = String.join(",", Collections.nCopies(64, callJson()));
    assertProblem(prepareJson(tooMany, ""), 400, "malformed-body");
    assertRefused(() -> prepare(callOf(wallet, Bytes.of(new byte[131_000]))), 413, "too-large");
    assertRefused(() -> prepare(request(List.of(), call)), 422, "empty-leg");
  }

  @Test
  void addsTheLegOfACalledRollupOnlyWithServeFrom() {
    var relayer = new Wallet(712).address();
    var legs = List.of(new UnsignedLeg(A, List.of(call)));
    var alone = new UnsignedXt(legs, null, null);
    var served = new UnsignedXt(legs, null, relayer);
    assertRefused(() -> prepare(served), 422, "single-chain");

    crosses(USED);
    assertRefused(() -> prepare(alone), 422, "single-chain");
    var prepared = prepare(served);

    var added = firstOfLeg(prepared, 1);
    assertThat(added.chainId()).isEqualTo(B);
    assertThat(added.from()).isEqualToIgnoringCase(relayer.toString());
    assertThat(added.to()).isEqualToIgnoringCase(ROUTER.toString());
    assertThat(added.data()).isEqualTo(CallRouterContract.serve(List.of(A)));
    assertThat(added.accessList().getFirst().storageKeys())
        .startsWith(requireNonNull(prepared.binding()).hash());
  }

  @Test
  void aQuoteReplacesTheSimulationForAnotherSenderAndAmount() {
    crosses(USED);
    var first = prepare(swap(wallet, 1));
    var rounds = onA.singleRounds() + onB.singleRounds();
    onB.knowsSenders(7, Long.MAX_VALUE);
    onA.announces(0, Wei.of(2 * BASE_FEE), L1Fees.NONE);
    var other = new Wallet(714);
    var calls = swap(other, 2).withQuote(first.quote());

    var reused = prepare(calls);

    assertThat(onA.singleRounds() + onB.singleRounds()).isEqualTo(rounds);
    assertThat(List.of(first.reusesQuote(), reused.reusesQuote())).containsExactly(false, true);
    assertThat(noncesOf(reused)).containsExactly(0L, 7L);
    var own = firstOfLeg(reused, 0);
    assertThat(own.gas()).isEqualTo(firstOfLeg(first, 0).gas());
    assertThat(own.maxFeePerGas()).isEqualTo(4 * BASE_FEE + own.maxPriorityFeePerGas());
    assertThat(firstOfLeg(reused, 1).data()).isEqualTo(firstOfLeg(first, 1).data());
    var paid = Wei.of(firstOfLeg(reused, 1).maxPriorityFeePerGas() * USED / 2);
    assertThat(CoordinatorCost.checkTips(1, List.of(CALL), paid, 1, Wei.of(BASE_FEE), L1Fees.NONE))
        .isEmpty();
    assertThat(requireNonNull(reused.binding()).deadline())
        .isEqualTo(scene.network.clock().instant().getEpochSecond() + 30);
    var signer = new XtSigner(TestNetwork.MAILBOX, List.of(other.key()), scene.network.clock());
    assertQueued(scene.client, signer.sign(calls, reused));
  }

  @Test
  void callsOfAnotherShapeAreSimulatedDespiteAQuote() {
    crosses(USED);
    var quote = prepare(swap(wallet, 1)).quote();
    behaves(_ -> REVERTED);
    var data = TokenContract.transfer(APP, BigInteger.ONE);

    assertThat(
            Stream.of(
                UnsignedCall.of(wallet.address(), wallet.address(), data),
                UnsignedCall.of(wallet.address(), APP, data.concat(data)),
                UnsignedCall.of(wallet.address(), APP, TokenContract.approve(APP, BigInteger.ONE))))
        .noneMatch(it -> prepare(UnsignedXt.of(A, it).withQuote(quote)).wouldCommit());
    assertThat(prepare(swap(wallet, 1).withQuote(quote)).wouldCommit()).isTrue();
  }

  @Test
  void aNewQuoteAlsoCoversTheGasOfTheOneThatItReplaces() {
    crosses(USED);
    var calls = swap(wallet, 1).withQuote(prepare(swap(wallet, 1)).quote());
    crosses(4 * USED);

    var again = scene.client.xts().prepareWithSimulation(calls);

    var quote = requireNonNull(again.quote());
    assertThat(List.of(quote.calls().getFirst().gas(), quote.addedLegs().getFirst().gas()))
        .containsOnly(new XtQuote.QuotedGas(6 * USED, USED));
  }

  @Test
  void aQuoteSkipsNoCheckOfFundsOrOfCallsThatCouldRunAlone() {
    var gas = new XtQuote.QuotedGas(USED, USED);
    var payment = swap(wallet, 1).legs().getFirst().calls().getFirst();
    var shape = XtQuote.QuotedCall.of(APP, payment.input(), gas);
    var added = new XtQuote.AddedLeg(B, List.of(A), null, List.of(), gas);
    var forged = new XtQuote(A, List.of(shape, shape), List.of(), List.of(added));
    var leg = new UnsignedLeg(A, List.of(payment, payment));
    var calls = new UnsignedXt(List.of(leg), null, wallet.address(), forged);

    assertThat(prepare(calls).unsafeAlone()).containsExactly(new TransactionPosition(A, 0));
    crosses(USED);
    var funded = swap(wallet, 1).withQuote(prepare(swap(wallet, 1)).quote());
    onB.knowsSenders(0, 1);
    assertThat(requireNonNull(prepare(funded).reason()).detail()).contains("insufficient funds");

    var json = ApiJson.MAPPER.writeValueAsString(calls);
    Map.of(
            "\"used\":" + USED,
            "\"used\":0",
            "\"inbox\":[]",
            "\"inbox\":[2000000000]",
            "\"callers\":[" + A + "]",
            "\"callers\":[]",
            "\"chainId\":" + B,
            "\"chainId\":" + A)
        .forEach((valid, absurd) ->
            assertProblem(raw.post(PATH, json.replace(valid, absurd)), 400, "malformed-body"));
  }

  @Test
  void aQuoteChecksTheMinimumWithTheOrdersContractThatItsLastCallAddresses() {
    behaves(_ -> REVERTED);
    var gas = new XtQuote.QuotedGas(USED, USED);
    var added = new XtQuote.AddedLeg(B, List.of(A), A, List.of(), gas);
    Function<Address, PreparedXt> calling =
        to -> {
          var call = UnsignedCall.of(wallet.address(), to, Bytes.EMPTY);
          var shape = XtQuote.QuotedCall.of(to, call.input(), gas);
          var quote = new XtQuote(A, List.of(shape), List.of(), List.of(added));
          return prepare(UnsignedXt.of(A, call).withQuote(quote));
        };

    for (var version : AppContracts.all(TestNetwork.MAILBOX)) {
      assertThat(firstOfLeg(calling.apply(version.orders()), 1).to())
          .isEqualToIgnoringCase(version.orders().toString());
    }
    assertThat(calling.apply(APP).wouldCommit()).as("a simulation replaces the quote").isFalse();
  }

  @Test
  void aQuoteWithTooMuchGasIsReplacedInsteadOfRefusingTheCalls() {
    crosses(USED);
    var fresh = requireNonNull(prepare(swap(wallet, 1)).quote());
    var most = new XtQuote.QuotedGas(LegBudget.GAS_LIMITS, USED);
    var added = new XtQuote.AddedLeg(B, List.of(A), null, List.of(), most);
    var bloated = new XtQuote(A, fresh.calls(), fresh.inbox(), List.of(added));

    assertThat(prepare(swap(wallet, 1).withQuote(bloated)).quote()).isEqualTo(fresh);
  }

  @Test
  void callsOnSeveralRollupsGetNoQuote() {
    crosses(USED);
    var own = swap(wallet, 1).legs().getFirst().calls();

    var prepared = prepare(request(own, own.getFirst()));

    assertThat(prepared.wouldCommit()).isTrue();
    assertThat(prepared.quote()).isNull();
  }

  /** Makes a call on A reach B, and each use this much gas. */
  private void crosses(long gas) {
    onA.measures(_ -> accessing(new MailboxAccess.Written(CALL), gas));
    onB.measures(_ -> accessing(new MailboxAccess.Consumed(CALL), gas));
  }

  private static UnsignedXt swap(Wallet sender, long amount) {
    var data = TokenContract.transfer(APP, BigInteger.valueOf(amount));
    return UnsignedXt.of(A, UnsignedCall.of(sender.address(), APP, data));
  }

  private static UnsignedCall withNonce(UnsignedCall call, long nonce) {
    return new UnsignedCall(call.from(), call.to(), null, call.data(), null, nonce, null);
  }

  private static Stream<Long> noncesOf(PreparedXt prepared) {
    return requireNonNull(prepared.legs(), prepared::toString).stream()
        .flatMap(leg -> leg.transactions().stream())
        .map(PreparedTransaction::nonce);
  }

  private static SimulatedLeg accessing(MailboxAccess access, long gas) {
    return ScriptedSequencer.responseOf(new SimulationResult.Succeeded(List.of(access)), gas, 1);
  }

  private void behaves(LongFunction<SimulatedLeg> withGas) {
    onA.measures(query -> {
      var gas = query.calls().getFirst().gasLimit();
      return withGas.apply(gas == 0 ? Long.MAX_VALUE : gas);
    });
  }

  private static SimulatedLeg using(long gas, int calls) {
    return ScriptedSequencer.responseOf(new SimulationResult.Succeeded(List.of()), gas, calls);
  }

  private static UnsignedCall callOf(Wallet sender, @Nullable Bytes data) {
    return new UnsignedCall(sender.address(), null, null, data, null, null, null);
  }

  private static UnsignedXt request(List<UnsignedCall> callsOnA, UnsignedCall callOnB) {
    return new UnsignedXt(
        List.of(new UnsignedLeg(A, callsOnA), new UnsignedLeg(B, List.of(callOnB))), null, null);
  }

  private static PreparedTransaction firstOfLeg(PreparedXt prepared, int leg) {
    return requireNonNull(prepared.legs(), prepared::toString).get(leg).transactions().getFirst();
  }

  private PreparedXt prepare(UnsignedCall callOnA) {
    return prepare(request(List.of(callOnA), call));
  }

  private PreparedXt prepare(UnsignedXt calls) {
    return scene.client.xts().prepare(calls);
  }

  private String callJson() {
    return "{\"from\":\"%s\"}".formatted(wallet.address());
  }

  /** Sends what the API's records refuse to hold. */
  private RawHttp.Response prepareJson(String callsOnA, String rest) {
    return raw.post(
        PATH,
        "{\"legs\":[{\"chainId\":%s,\"calls\":[%s]},{\"chainId\":%s,\"calls\":[%s]}]%s}"
            .formatted(A, callsOnA, B, callJson(), rest));
  }
}
