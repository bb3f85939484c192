package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.queue.StatusName.STARTED;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.QueueAssertions.timeline;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import network.superblock.api.ApiLimits;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.protocol.queue.StatusName;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.testkit.ProblemAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The queue admits as a mempool does, and offers no xT that fails its simulation. */
@Timeout(240)
@Tag("acceptance")
class MempoolIT {

  private static final long GWEI = 1_000_000_000;
  private static final long GAS = 100_000;
  private static final long FEE_CAP = 10 * GWEI;
  private static final AccountStates.State RICH =
      new AccountStates.State(0, Wei.of(GWEI).times(GWEI));
  private static final SimulationResult PASSES = new SimulationResult.Succeeded(List.of());
  private static final AtomicInteger WALLETS = new AtomicInteger(9_000);

  private final QueueScene scene = QueueScene.shared();
  private final SuperblockClient client = scene.client;
  private final TestPublisher publisher = scene.publisher;
  @AutoClose private final ScriptedSequencer a = new ScriptedSequencer();
  @AutoClose private final ScriptedSequencer b = new ScriptedSequencer();
  private final Map<Account, AccountStates.State> accounts = new ConcurrentHashMap<>();
  private final Wallet wallet = new Wallet(WALLETS.incrementAndGet());
  private volatile SimulationResult onB = PASSES;
  private int signed;

  @BeforeEach
  void connect() {
    Map.of(A, a, B, b)
        .forEach((chain, sequencer) -> {
          sequencer.reports(
              chain, Wei.of(GWEI), each -> accounts.getOrDefault(new Account(chain, each), RICH));
          scene.registry.sequencers.put(chain, sequencer.endpoint());
        });
    scene.nextSlot();
    b.simulates(_ -> onB);
  }

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void refusesAKeyWithoutFundsWhateverItsTip() {
    has(B, 0, 0);

    assertRefused(xt(wallet, 0, 1L << 50, 1L << 50, GAS), 422, "insufficient-funds");
  }

  @Test
  void theBalanceMustCoverTheGasOfAllWaitingXts() {
    has(B, 0, 2 * GAS * FEE_CAP);
    submit(xt(1));
    submit(xt(2));

    assertRefused(xt(3), 422, "insufficient-funds");
    // A replacement needs only the funds that it frees.
    submit(xt(2, 2 * GWEI));
  }

  @Test
  void countsTheLowestTipAndTheL1Fee() {
    var prices =
        new AccountStates.Prices(
            Wei.of(GWEI), Wei.of(GWEI), new L1Fees(Wei.ZERO, Wei.ZERO, Wei.of(7)));
    a.reports(A, prices, each -> accounts.getOrDefault(new Account(A, each), RICH));

    assertRefused(xt(0, GWEI - 1), 422, "fee-too-low");
    has(A, 0, GAS * FEE_CAP + 6);
    assertRefused(xt(0), 422, "insufficient-funds");
    has(A, 0, GAS * FEE_CAP + 7);
    submit(xt(0));
  }

  @Test
  void refusesWhatNoBlockWouldTake() {
    has(A, 5, GWEI * GWEI);
    has(B, 5, GWEI * GWEI);

    assertRefused(xt(4), 422, "nonce-too-low");
    assertRefused(xt(5 + RequestLimits.MAX_NONCE_GAP + 1), 422, "nonce-too-high");
    assertRefused(xt(wallet, 5, 0, GWEI - 1, GAS), 422, "fee-too-low");
    assertRefused(xt(wallet, 5, FEE_CAP + 1, FEE_CAP, GAS), 422, "fee-too-low");
    var twice = Wallet.builder(Wallet.LIFETIME);
    List.of(A, A, B).forEach(chain -> twice.add(chain, wallet.key(), call(5, GWEI, FEE_CAP, GAS)));
    assertRefused(twice.sign(), 422, "nonce-too-low");
    assertRefused(xt(wallet, 5, GWEI, FEE_CAP, 20_000), 422, "gas-too-low");
    assertRefused(xt(wallet, 5, GWEI, FEE_CAP, 4_500_001), 422, "gas-too-high");
    submit(xt(5 + RequestLimits.MAX_NONCE_GAP));
  }

  @Test
  void onlyAnEarlierAuthorizationExplainsANonceGapInsideALeg() {
    assertRefused(withLeg(call(1, GWEI, FEE_CAP, GAS), delegation(3)), 422, "nonce-too-high");

    submit(withLeg(delegation(1), call(3, GWEI, FEE_CAP, GAS)));
  }

  @Test
  void aTipThatIsTenPercentHigherReplacesAWaitingXtForGood() {
    var first = xt(1);
    submit(first);

    assertRefused(xt(1, GWEI * 11 / 10 - 1), 409, "replacement-underpriced");
    var second = submit(xt(1, GWEI * 11 / 10));

    assertThat(timeline(client, first.id())).isEqualTo("QUEUED REPLACED");
    assertThat(client.xts().get(first.id()).replacedBy()).isEqualTo(second);
    assertThat(QueueAssertions.assertKnown(client, first).status()).isEqualTo(StatusName.REPLACED);
  }

  @Test
  void aCoveredXtThatLeavesCostsItsStakeAndAStrangerCannotRepeatThat() throws SQLException {
    scene.settleFor(submit(xt(0)), 3 * GAS);
    has(A, 1, GWEI * GWEI);
    has(B, 1, GWEI * GWEI);
    onB = failure(VoteRefusal.Cause.EXECUTION_FAILED);
    var failing = xt(1);

    scene.awaitAbort(submit(failing));
    QueueAssertions.assertKnown(client, failing);
    assertThat(scene.reputationOf(wallet)).isEqualTo(4 * GAS);

    onB = PASSES;
    for (var tip : List.of(GWEI + 1, 2 * GWEI)) {
      assertThat(client.xts().get(submit(xt(1, tip))).covered()).isTrue();
    }
    assertThat(client.xts().get(submit(xt(1, 4 * GWEI))).covered()).isFalse();
  }

  @Test
  void theReputationOfARelayedXtIsItsUsersAndNobodyElseMayNameThatUser() throws SQLException {
    var user = new Wallet(WALLETS.incrementAndGet());
    var relayer = client.withApiKey("relayer").xts();
    var first = relayer.submitFor("192.0.2.1", user.address(), XtSubmission.of(xt(0))).xtId();
    scene.settleFor(first, 3 * GAS);
    assertThat(scene.reputationOf(wallet)).isZero();

    var ofStranger = client.xts().submitFor("192.0.2.1", user.address(), ofNewKey()).xtId();
    var ofUser = relayer.submitFor("192.0.2.1", user.address(), ofNewKey()).xtId();
    var ofNobody =
        relayer
            .submitFor("192.0.2.1", null, XtSubmission.of(xt(user, 0, GWEI, FEE_CAP, GAS)))
            .xtId();

    assertThat(List.of(ofStranger, ofUser, ofNobody))
        .map(xt -> client.xts().get(xt).covered())
        .containsExactly(false, true, false);
    assertThat(scene.reputationOf(user)).isEqualTo(4 * GAS);
    var asked = new ArrayList<>(Collections.nCopies(ApiLimits.STATUSES - 1, xt(9).id()));
    asked.add(first);
    assertThat(relayer.statuses(asked))
        .containsExactly(new StatusResponse(first, StatusName.SETTLED));
  }

  @Test
  void anOfferedXtIsReplacedAtOnceButAStartedOneIsNot() {
    var first = submit(xt(0));
    scene.awaitOffer(first);

    var second = submit(xt(0, 2 * GWEI));
    scene.awaitOffer(second);
    assertThat(publisher.received())
        .containsSubsequence(
            new XtCancellation(publisher.slot(), first), publisher.offersOf(second).getFirst());
    publisher.take(second);

    scene.awaitStatus(second, STARTED);

    assertRefused(xt(0, 4 * GWEI), 409, "nonce-taken");
    scene.settle(second);
    assertRefused(xt(0, 4 * GWEI), 422, "nonce-too-low");
    assertThat(timeline(client, first)).isEqualTo("QUEUED CANCELLING REPLACED");
  }

  @Test
  void aStrangerWhoResendsAFailedXtNeitherReplacesNorBlocksItsSigner() {
    onB = failure(VoteRefusal.Cause.EXECUTION_FAILED);
    var failed = xt(0, 5 * GWEI);
    scene.awaitAbort(submit(failed));
    onB = PASSES;
    QueueAssertions.assertKnown(client, failed);

    var own = submit(xt(0));

    assertThat(QueueAssertions.assertKnown(client, failed).status()).isEqualTo(StatusName.ABORTED);
    assertThat(client.xts().get(own).replacedBy()).isNull();
  }

  @Test
  void anXtThatFailsItsSoloSimulationNeverReachesThePublisher() {
    onB = failure(VoteRefusal.Cause.EXECUTION_FAILED);

    var xt = submit(xt(0));

    scene.awaitAbort(xt);
    assertThat(timeline(client, xt)).isEqualTo("QUEUED ABORTED");
    assertThat(requireNonNull(client.xts().get(xt).reason()).cause())
        .isEqualTo(VoteRefusal.Cause.EXECUTION_FAILED);
    publisher.poll();
    assertThat(publisher.offered()).doesNotContain(xt);
  }

  @Test
  void aSoloSimulationWithoutAResponseNeitherAbortsNorOffersTheXt() {
    onB = failure(VoteRefusal.Cause.NODE_UNAVAILABLE);
    var xt = submit(xt(0));

    // One solo simulation asks twice at most, the second time for a trace.
    publisher.passTimeUntil(() -> b.singleRounds() > 2);
    publisher.poll();
    assertThat(publisher.offered()).doesNotContain(xt);
    assertThat(timeline(client, xt)).isEqualTo("QUEUED");

    onB = PASSES;
    scene.settle(xt);
  }

  @Test
  void aRowOfXtsGoesOnAsSoonAsCommitsBringReputation() throws SQLException {
    var xts = LongStream.range(0, 4).mapToObj(nonce -> submit(xt(nonce))).toList();
    scene.deferChecks();

    // The slot stays open. The jump of the clock to its end would time out the next plan, whose xTs
    // would then be simulated alone.
    publisher.awaitStart(xts.getFirst());
    publisher.hasUsed(xts.getFirst(), 2 * GAS);
    publisher.votesFor(xts.getFirst());
    publisher.passTimeUntil(() -> client.xts().get(xts.get(2)).heldBack() == null);
    assertThat(client.xts().get(xts.get(3)).heldBack()).isTrue();
    assertThat(scene.reputationOf(wallet)).isZero();

    publisher.commitAll(xts.subList(1, 4));
    assertThat(b.singleRounds()).as("none is simulated alone").isZero();
  }

  @Test
  void anXtBehindANonceGapIsNotOfferedUntilAnOrdinaryTransactionFillsIt() {
    var xt = submit(xt(1));
    has(A, 1, GWEI * GWEI);
    scene.nextSlot();
    scene.settle(submit(xt(new Wallet(WALLETS.incrementAndGet()), 0, GWEI, FEE_CAP, GAS)));
    assertThat(client.xts().get(xt).heldBack()).isTrue();

    has(B, 1, GWEI * GWEI);

    await()
        .atMost(TIMEOUT)
        .until(() -> {
          scene.nextSlot();
          return client.xts().get(xt).covered() != null;
        });
    scene.settle(xt);
  }

  @Test
  void anXtBehindANonceGapKeepsNoNonceFromOrdinaryTransactions() {
    has(A, 1, GWEI * GWEI);
    submit(xt(1));
    submit(xt(2));
    assertThat(client.xts().nonces(A, wallet.address(), 1)).isEmpty();

    has(B, 1, GWEI * GWEI);

    await()
        .atMost(TIMEOUT)
        .until(() -> {
          scene.nextSlot();
          return client.xts().nonces(A, wallet.address(), 1).equals(List.of(1L, 2L));
        });
  }

  @Test
  void aRollupThatReturnsNonsenseDoesNotHideWhatAnotherOneKnows() {
    var huge = "0x" + "f".repeat(1_000_000);
    b.reports(_ ->
        "\"result\":{\"baseFee\":\"0x0\",\"accounts\":[{\"nonce\":\"%s\",\"balance\":\"0x-1\"}]}"
            .formatted(huge));
    has(A, 0, 0);
    assertRefused(xt(0), 422, "insufficient-funds");

    has(A, 0, GWEI * GWEI);
    scene.settle(submit(xt(0)));
  }

  @Test
  void aRollupThatHangsDelaysOnlyItsOwnXts() {
    var asked = new CompletableFuture<Boolean>();
    var released = new CompletableFuture<String>();
    b.reports(_ -> {
      asked.complete(true);
      return released.join();
    });
    var own = xt(0);
    var waiting = CompletableFuture.supplyAsync(() -> submit(own));
    asked.join();

    submit(new Wallet(WALLETS.incrementAndGet()).xt(A, Wallet.C));

    assertThat(waiting).isNotDone();
    released.complete(ScriptedSequencer.error(-32000, "too late"));
    assertThat(waiting).succeedsWithin(TIMEOUT);
  }

  private void has(ChainId chain, long nonce, long balance) {
    accounts.put(
        new Account(chain, wallet.address()), new AccountStates.State(nonce, Wei.of(balance)));
  }

  private XtRequest xt(long nonce) {
    return xt(nonce, GWEI);
  }

  private XtRequest xt(long nonce, long tip) {
    return xt(wallet, nonce, tip, FEE_CAP, GAS);
  }

  private XtRequest xt(Wallet signer, long nonce, long tip, long feeCap, long gas) {
    var xt = Wallet.builder(Wallet.LIFETIME);
    List.of(A, B).forEach(chain -> xt.add(chain, signer.key(), call(nonce, tip, feeCap, gas)));
    return xt.sign();
  }

  private XtSubmission ofNewKey() {
    return XtSubmission.of(xt(new Wallet(WALLETS.incrementAndGet()), 0, GWEI, FEE_CAP, GAS));
  }

  private XtRequest withLeg(Transaction first, Transaction second) {
    return Wallet.builder(Wallet.LIFETIME)
        .add(A, wallet.key(), first)
        .add(A, wallet.key(), second)
        .add(B, wallet.key(), call(1, GWEI, FEE_CAP, GAS))
        .sign();
  }

  private Transaction delegation(long nonce) {
    return new Transaction(
        Transaction.Type.SET_CODE,
        nonce,
        GAS,
        Wei.of(FEE_CAP),
        Wei.of(GWEI),
        Optional.of(wallet.address()),
        Wei.ZERO,
        Bytes.EMPTY,
        List.of(),
        List.of(Authorization.sign(A, wallet.address(), nonce + 1, wallet.key())));
  }

  /** Each call has other data, so no two xTs are the same. */
  private Transaction call(long nonce, long tip, long feeCap, long gas) {
    var data = AbiWord.of(++signed).bytes();
    return Transaction.call(nonce, gas, Wei.of(feeCap), Wei.of(tip), wallet.address(), data);
  }

  private XtId submit(XtRequest xt) {
    return assertQueued(client, xt);
  }

  private void assertRefused(XtRequest xt, int status, String type) {
    ProblemAssertions.assertRefused(() -> client.submit(xt), status, type);
  }

  private static SimulationResult failure(VoteRefusal.Cause cause) {
    return new SimulationResult.Failed(new VoteRefusal(cause, "as the test says"));
  }
}
