package network.superblock.xtqueue;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static network.superblock.xtqueue.QueueAssertions.timeline;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.BundleRound.SignedLeg;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.StatusName;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The queue asks scripted rollups for plans, and offers only what they have returned. */
@Timeout(240)
@Tag("acceptance")
class PlanningIT {

  private static final SimulationResult PASSES = new SimulationResult.Succeeded(List.of());
  private static final SimulationResult REVERTS =
      new SimulationResult.Failed(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "no funds"));

  private final QueueScene scene = QueueScene.shared();
  private final TestPublisher publisher = scene.publisher;
  @AutoClose private final ScriptedSequencer a = new ScriptedSequencer();
  @AutoClose private final ScriptedSequencer b = new ScriptedSequencer();

  @BeforeEach
  void connect() {
    scene.registry.sequencers.put(A, a.endpoint());
    scene.registry.sequencers.put(B, b.endpoint());
    scene.nextSlot();
  }

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void anOfferCarriesTheMessagesInTheOrderOfTheirWrites() {
    var request = message(B, A);
    var response = message(A, B);
    a.simulates(leg ->
        leg.round().inbox().contains(request)
            ? succeeded(new MailboxAccess.Consumed(request), new MailboxAccess.Written(response))
            : new SimulationResult.MissingMessage(request.header(), List.of()));
    b.simulates(leg ->
        leg.round().inbox().contains(response)
            ? succeeded(new MailboxAccess.Written(request), new MailboxAccess.Consumed(response))
            : new SimulationResult.MissingMessage(response.header(), List.of(request)));
    var xt = scene.submitted(8_001);

    publisher.awaitStart(xt);

    assertThat(publisher.bundlesOf(xt).getFirst().messages())
        .containsExactly(List.of(request, response));
    assertThat(a.rounds()).hasSize(2);
    assertThat(a.singleRounds()).as("the plan is its first simulation").isZero();
  }

  @Test
  void aBundleIsPlannedBehindTheDraftAndNamesThatState() {
    var head = publisher.rollup(A).head().ref();
    a.announces(head, Wei.ZERO, L1Fees.NONE);
    var first = scene.submitted(8_002);
    publisher.commitAll(List.of(first));

    var second = scene.submitted(8_003);
    publisher.awaitStart(second);

    assertThat(a.rounds().getLast().draft()).map(SignedLeg::xt).containsExactly(first);
    assertThat(publisher.bundlesOf(second).getFirst().bases())
        .containsEntry(A, Bundle.baseOf(head.hash(), 1, Hash32.ZERO, List.of(first)));
  }

  @Test
  void aStalePlanIsMadeAgainAndCostsNothing() throws SQLException {
    var wallet = scene.trusted(8_004);
    var xt = QueueAssertions.assertQueued(scene.client, wallet.xt(A, B));
    publisher.awaitStart(xt);
    a.announces(2_000_000, Wei.ZERO, L1Fees.NONE);

    publisher.votesAgainst(xt, A, VoteRefusal.Cause.STALE_PLAN);
    scene.settle(xt);

    assertThat(timeline(scene.client, xt)).startsWith("QUEUED STARTED DEFERRED STARTED COMMITTED");
    assertThat(publisher.bundlesOf(xt).getLast().bases())
        .containsEntry(A, Bundle.baseOf(AbiWord.of(2_000_000), 1, Hash32.ZERO, List.of()));
    assertThat(scene.client.xts().get(xt).attempts()).isOne();
    assertThat(scene.reputationOf(wallet)).isEqualTo(2_000_000);
    assertThat(scene.metric("superblock_queue_plan_votes_total", "result=\"stale\"")).isPositive();
  }

  @Test
  void anXtThatFailsInABatchAndAloneIsAbortedWithoutAnOffer() {
    var bad = scene.trusted(8_005).xt(A, B);
    var good = scene.trusted(8_006).xt(A, B);
    b.simulates(leg -> isOf(bad, leg) ? REVERTS : PASSES);

    scene.submitTogether(8_007, bad, good);
    publisher.commitAll(List.of(good.id()));
    scene.awaitAbort(bad.id());

    assertThat(timeline(scene.client, bad.id())).isEqualTo("QUEUED ABORTED");
    assertThat(publisher.offersOf(bad.id())).isEmpty();
  }

  @Test
  void anXtWithoutAQuoteOrReputationCannotLoseAPayment() {
    var receiver = Address.fromHex("cc".repeat(20));
    var payees = new Payees(List.of(new Payees.Payee(receiver, Payees.Kind.MULTICALL)), List.of());
    var call = new SimulatedLeg.CallResult(50_000, true, Bytes.EMPTY, List.of(), false);
    var paying = new SimulatedLeg(PASSES, List.of(call), false, LogsDigest.of(List.of()), payees);
    b.plans(round -> Optional.of(Collections.nCopies(round.legs().size(), paying)));
    b.measures(_ -> paying);

    var xt = scene.submitted(8_024);
    scene.awaitAbort(xt);

    assertThat(b.rounds()).as("a plan has run it").isNotEmpty();
    assertThat(publisher.offersOf(xt)).isEmpty();
    assertThat(requireNonNull(scene.client.xts().get(xt).reason()).detail())
        .contains(receiver.toString(), "Multicall3");
  }

  @Test
  void anUnderpricedXtThatWouldFailAtAnyPriceAbortsInsteadOfWaiting() {
    var unpaid = new VoteRefusal(VoteRefusal.Cause.TIPS_TOO_LOW, "").withMissingTip(Wei.of(1));
    a.simulates(
        leg -> leg.block().policy().requiresTips() ? new SimulationResult.Failed(unpaid) : PASSES);
    b.simulates(_ -> new SimulationResult.MissingMessage(message(A, B).header(), List.of()));

    var xt = scene.submitted(8_025);
    scene.awaitAbort(xt);

    assertThat(requireNonNull(scene.client.xts().get(xt).reason()).cause())
        .isEqualTo(VoteRefusal.Cause.MESSAGE_MISSING);
  }

  @Test
  void tokensOnlyGoHomeOnceARollupIsLeaving() {
    scene.registry.leaving = Set.of(B);
    try {
      bridges(/* goesHome= */ false);
      var deposit = scene.submitted(8_026);
      scene.awaitAbort(deposit);
      assertThat(requireNonNull(scene.client.xts().get(deposit).reason()).detail())
          .contains("rollup " + B + " is leaving");

      bridges(/* goesHome= */ true);
      publisher.commitAll(List.of(scene.submitted(8_027)));
    } finally {
      scene.registry.leaving = Set.of();
    }
  }

  /** Makes each xT carry the message with which the bridge sends one token from A to B. */
  private void bridges(boolean goesHome) {
    var router = CallRouterContract.address(TestNetwork.MAILBOX);
    var bridge = BridgeContract.address(TestNetwork.MAILBOX).bytes();
    var selector =
        Keccak256.hash(Bytes.of("receiveTokens()".getBytes(US_ASCII))).bytes().slice(0, 4);
    var arguments = "%016x%02x%040x%064x%040x".formatted(A.value(), goesHome ? 1 : 0, 0, 1, 0xbeef);
    var data =
        Bytes.fromHex("02")
            .concat(bridge)
            .concat(bridge)
            .concat(selector)
            .concat(Bytes.fromHex(arguments));
    var post =
        new MailboxMessage(new MailboxHeader(A, B, router, router, Hash32.ZERO, Bytes.EMPTY), data);
    a.simulates(_ -> succeeded(new MailboxAccess.Written(post)));
    b.simulates(leg ->
        leg.round().inbox().contains(post)
            ? succeeded(new MailboxAccess.Consumed(post))
            : new SimulationResult.MissingMessage(post.header(), List.of()));
  }

  @Test
  void anXtThatFailsOnlyBehindANeighbourCommitsLater() {
    var neighbour = scene.trusted(8_008).xt(A, B);
    var victim = scene.trusted(8_009).xt(A, B);
    b.plans(round ->
        Optional.of(
            ScriptedSequencer.resultsOf(
                round, leg -> round.legs().size() > 1 && isOf(victim, leg) ? REVERTS : PASSES)));

    scene.submitTogether(8_010, neighbour, victim);
    publisher.commitAll(List.of(neighbour.id(), victim.id()));

    assertThat(publisher.bundlesOf(victim.id())).map(Bundle::size).containsExactly(1);
  }

  @Test
  void aBatchThatTheNodeRefusesIsBisected() {
    var first = scene.trusted(8_011).xt(A, B);
    var second = scene.trusted(8_012).xt(A, B);
    b.plans(round ->
        Optional.of(ScriptedSequencer.resultsOf(round, _ -> PASSES))
            .filter(legs -> legs.size() == 1));

    scene.submitTogether(8_013, first, second);
    publisher.commitAll(List.of(first.id(), second.id()));

    assertThat(b.rounds()).anyMatch(round -> round.legs().size() == 2);
    assertThat(publisher.bundlesOf(first.id())).map(Bundle::size).containsExactly(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          8014 | "error":{"code":-32005,"message":"busy"}
          8015 | "result":{"refused":false,"legs":[]}
          """)
  void withoutAResponseNothingIsOfferedOrAborted(int wallet, String response) {
    var xt = scene.trusted(wallet).xt(A, B);
    var before = b.rounds().size();
    b.responds(response);
    scene.submit(xt);

    // The plan gets no response, and neither does the next one.
    publisher.passTimeUntil(() -> b.rounds().size() >= before + 2);
    publisher.poll();
    assertThat(publisher.offersOf(xt.id())).isEmpty();
    assertThat(timeline(scene.client, xt.id())).isEqualTo("QUEUED");

    b.simulates(_ -> PASSES);
    publisher.commitAll(List.of(xt.id()));
  }

  @Test
  void anOfferThatWasLostIsPlannedAgainInTheSameSlotAndStartsOnce() {
    var xt = scene.submitted(8_016);
    scene.awaitOffer(xt);

    scene.network.clock().advance(Duration.ofSeconds(3));
    publisher.commitAll(List.of(xt));
    publisher.take(xt);

    assertThat(publisher.offersOf(xt))
        .map(XtOffer::slot)
        .containsExactly(publisher.slot(), publisher.slot());
    assertThat(publisher.startsOf(xt)).isOne();
  }

  @Test
  void theVerdictsOnBlocksAreStoredOnlyAfterThePlanThatRuns() {
    var committed = scene.submitted(8_017);
    publisher.commitAll(List.of(committed));
    scene.awaitStatus(committed, StatusName.COMMITTED);
    var isPlanning = new AtomicBoolean();
    var outcome = new CompletableFuture<SimulationResult>();
    b.plans(round -> {
      isPlanning.set(true);
      return Optional.of(ScriptedSequencer.resultsOf(round, _ -> outcome.join()));
    });
    try {
      scene.submitted(8_018);
      publisher.passTimeUntil(isPlanning::get);
      scene.awaitStep(8_019);

      publisher.makeBlocks();
      IntStream.range(8_020, 8_023).forEach(scene::awaitStep);

      assertThat(scene.client.xts().get(committed).status()).isEqualTo(StatusName.COMMITTED);
    } finally {
      outcome.complete(PASSES);
    }
    scene.awaitStatus(committed, StatusName.INCLUDED);
  }

  private static boolean isOf(XtRequest xt, SimulateLegRequest leg) {
    return leg.transactions().equals(xt.transactionsOn(leg.round().chain()));
  }

  private static SimulationResult succeeded(MailboxAccess... accesses) {
    return new SimulationResult.Succeeded(List.of(accesses));
  }

  private static MailboxMessage message(ChainId from, ChainId to) {
    var app = Address.fromHex("aa".repeat(20));
    var header = new MailboxHeader(from, to, app, app, Hash32.ZERO, Bytes.fromHex("01"));
    return new MailboxMessage(header, Bytes.fromHex("cafe"));
  }
}
