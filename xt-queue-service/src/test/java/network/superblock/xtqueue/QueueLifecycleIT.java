package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.COMMITTED;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.protocol.queue.StatusName.PUBLISHED;
import static network.superblock.protocol.queue.StatusName.SETTLED;
import static network.superblock.protocol.queue.StatusName.STARTED;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertKnown;
import static network.superblock.xtqueue.QueueAssertions.timeline;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigInteger;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.testkit.CorruptedTopics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways of an xT that runs, between real topics and a real Postgres. */
@Timeout(240)
@Tag("acceptance")
class QueueLifecycleIT {

  private static final List<String> READ =
      Stream.of(Topic.values())
          .filter(topic -> topic.readers().contains(Role.XT_QUEUE_SERVICE))
          .map(Topic::topicName)
          .toList();
  private static final Sender L1 = new Sender.Publisher(Role.SUPERBLOCK_SERVICE, "superblocks");
  private static final Hash32 SENT = TestPublisher.hash("transaction on L1");

  private final QueueScene scene = QueueScene.shared();
  private final SuperblockClient client = scene.client;
  private final TestPublisher publisher = scene.publisher;

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void anXtGoesFromTheQueueToL1() {
    var xt = scene.submitted(1);
    publisher.awaitStart(xt);
    scene.awaitStatus(xt, STARTED);
    // With its body anyone could send a leg alone.
    assertThat(client.xts().get(xt).transactions()).isNull();
    publisher.votesFor(xt);
    scene.awaitStatus(xt, COMMITTED);
    assertThat(client.xts().get(xt).transactions()).hasSize(2);
    publisher.makeBlocks();
    scene.awaitStatus(xt, INCLUDED);
    assertThat(client.xts().get(xt).blocks()).hasSize(2);
    publisher.nextSlot();
    scene.awaitStatus(xt, SETTLED);

    var built = publisher.built();
    // If a transaction that was only sent counted, the timeline would show PUBLISHED twice.
    var replaced = TestPublisher.hash("never mined");
    tell(new SuperblockStatus.Sent(built.number(), built.hash(), publisher.slot(), replaced));
    tell(included(built));
    scene.awaitStatus(xt, PUBLISHED);
    tell(new SuperblockStatus.Reorged(built.number(), built.hash()));
    scene.awaitStatus(xt, SETTLED);
    tell(finalized(built));
    scene.awaitStatus(xt, FINALIZED);
    assertThat(client.xts().get(xt).hasEnded()).isTrue();
    assertThat(client.xts().get(xt).l1Transaction()).isEqualTo(SENT);
    assertThat(timeline(client, xt))
        .isEqualTo("QUEUED STARTED COMMITTED INCLUDED SETTLED PUBLISHED REORGED FINALIZED");
  }

  @Test
  void theLeaderAsksPostgresForNothingThatItKnows() {
    // With this one's ticks the leader learns that earlier tests have left nothing.
    scene.settle(scene.submitted(5069));
    var idle = List.of("toCancel", "lockExpired", "checkSoon", "finality");
    var before = idle.stream().map(this::callsOf).toList();
    var marks = callsOf("mark");

    scene.settle(scene.submitted(5070));

    assertThat(callsOf("mark")).isGreaterThan(marks);
    assertThat(idle).map(this::callsOf).isEqualTo(before);
  }

  private double callsOf(String method) {
    return scene.metric(
        "spring_data_repository_invocations_seconds_count", "method=\"" + method + "\"");
  }

  /** The first is in a final superblock, the second in one that L1 has not seen. */
  @Test
  void aRollBackLeavesXtsInTheirBlocksAndTheySettleAgain() {
    var lastValid = publisher.settled();
    var first = scene.submitted(5071);
    scene.settle(first);
    var isVoid = publisher.built();
    tell(finalized(isVoid));
    scene.awaitStatus(first, FINALIZED);
    var second = scene.submitted(5072);
    scene.settle(second);

    publisher.rollBackTo(lastValid);
    publisher.nextSlot();
    for (var xt : List.of(first, second)) {
      scene.awaitStatus(xt, INCLUDED);
      assertThat(requireNonNull(client.xts().get(xt).reason()).kind())
          .isEqualTo(XtReason.Kind.ROLLED_BACK);
    }
    publisher.returnXtsAfter(lastValid);
    publisher.nextSlot();
    var withBlocks = publisher.built();
    publisher.nextSlot();
    for (var xt : List.of(first, second)) {
      scene.awaitStatus(xt, SETTLED);
    }
    // A late status of the void superblock, whose number a new one has: it changes nothing.
    tell(finalized(isVoid));
    var again = publisher.built();
    assertThat(withBlocks.number()).isEqualTo(isVoid.number());
    tell(included(again));
    scene.awaitStatus(first, PUBLISHED);
    assertThat(timeline(client, first))
        .isEqualTo(
            "QUEUED STARTED COMMITTED INCLUDED SETTLED FINALIZED ROLLED_BACK SETTLED PUBLISHED");
    assertThat(publisher.startsOf(first)).isEqualTo(1);
  }

  @Test
  void aVoteAgainstItIsItsEndAndCostsItsStake() throws SQLException {
    var wallet = scene.trusted(3);
    var xt = QueueAssertions.assertQueued(client, wallet.xt(Wallet.A, B));
    publisher.awaitStart(xt);
    publisher.votesAgainst(xt, B);
    scene.awaitStatus(xt, ABORTED);
    var report = client.xts().get(xt);
    assertThat(requireNonNull(report.reason()).kind()).isEqualTo(XtReason.Kind.VOTED_DOWN);
    assertThat(requireNonNull(report.reason()).chains()).containsExactly(B);
    assertThat(requireNonNull(report.reason()).detail()).isEqualTo("no funds");
    assertThat(report.transactions()).isNull();
    assertThat(scene.reputationOf(wallet)).isEqualTo(1_800_000);
    assertThat(scene.metric("superblock_queue_plan_votes_total", "result=\"contradicted\""))
        .isPositive();
  }

  @Test
  void anAbortedXtNeverRunsAgain() {
    var request = new Wallet(181).xt(Wallet.A, B);
    var xt = request.id();
    scene.submit(request);
    publisher.awaitStart(xt);
    publisher.votesAgainst(xt, B);
    scene.awaitStatus(xt, ABORTED);

    assertThat(assertKnown(client, request).status()).isEqualTo(ABORTED);
    var waited = scene.service.raw().post("/api/v1/xts?wait=COMMITTED", XtSubmission.of(request));
    scene.nextSlot();

    assertThat(waited.status()).isEqualTo(200);
    assertThat(waited.json().path("status").asString()).isEqualTo("ABORTED");
    assertThat(timeline(client, xt)).isEqualTo("QUEUED STARTED ABORTED");
    assertThat(publisher.startsOf(xt)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"191,BLOCK_FULL", "192,NODE_UNAVAILABLE", "193,RECOVERING", "194,MAILBOX_FAILED"})
  void aRollupsOwnTroubleDoesNotEndAnXt(int wallet, VoteRefusal.Cause cause) {
    var xt = scene.submitted(wallet);
    publisher.awaitStart(xt);
    publisher.votesAgainst(xt, B, cause);

    scene.settle(xt);

    assertThat(timeline(client, xt))
        .isEqualTo("QUEUED STARTED REQUEUED STARTED COMMITTED INCLUDED SETTLED");
  }

  @Test
  void startsCountThatAreAppliedTogetherWithTheirDecisions() throws SQLException {
    var xt = scene.submitted(184);
    scene.awaitOffer(xt);
    var database = scene.database;
    try (var lock =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var statement = lock.createStatement()) {
      // The applier waits for this lock, and the records gather behind it.
      statement.execute("BEGIN; SELECT FROM xt_queue_service.queue FOR UPDATE");
      tell(new SuperblockStatus.Reorged(new SuperblockNumber(999), SENT));
      publisher.take(xt);
      publisher.votesAgainst(xt, B);
    }
    scene.awaitStatus(xt, ABORTED);

    assertThat(client.xts().get(xt).attempts()).isEqualTo(1);
  }

  @Test
  void anXtWaitsForTheXtWithTheNonceBefore() {
    var wallet = new Wallet(182);
    // The third rollup is in no slot, so this xT stays in the queue.
    var first = wallet.xt(B, Wallet.C);
    var second = wallet.xt(Wallet.A, B);
    scene.submit(first);
    scene.submit(second);
    assertThat(client.xts().nonces(B, wallet.address(), 0)).containsExactly(1L, 2L);

    scene.nextSlot();
    scene.settle(scene.submitted(183));
    assertThat(timeline(client, second.id())).isEqualTo("QUEUED");
    assertThat(client.xts().get(second.id()).heldBack()).isTrue();

    scene.cancel(first.id());
    scene.nextSlot();
    scene.settle(second.id());
    assertThat(client.xts().nonces(B, wallet.address(), 0)).containsExactly(2L);
  }

  @Test
  void oneThatNobodySpokeAgainstRunsAgainInTheSameSlot() {
    var xt = scene.submitted(4);
    var slot = publisher.slot();
    publisher.awaitStart(xt);
    publisher.timeOut();
    // The next start clears the reason.
    await()
        .atMost(TIMEOUT)
        .until(
            () -> client.xts().get(xt).reason(),
            reason -> reason != null && reason.kind() == XtReason.Kind.TIMEOUT);
    publisher.awaitStart(xt);
    publisher.votesFor(xt);
    publisher.makeBlocks();
    scene.awaitStatus(xt, INCLUDED);
    assertThat(timeline(client, xt))
        .isEqualTo("QUEUED STARTED REQUEUED STARTED COMMITTED INCLUDED");
    assertThat(publisher.startsOf(xt)).isEqualTo(2);
    assertThat(publisher.slot()).isEqualTo(slot);
  }

  @Test
  void anXtThatKeepsTimingOutStillCommits() {
    var xt = scene.submitted(5);
    for (var attempt = 1; attempt <= 5; attempt++) {
      publisher.nextSlot();
      publisher.awaitStart(xt);
      publisher.timeOut();
    }

    scene.settle(xt);

    assertThat(client.xts().get(xt).attempts()).isEqualTo(6);
    assertThat(scene.metric("superblock_queue_events_total", "event=\"requeued\"")).isPositive();
    assertThat(timeline(client, xt))
        .isEqualTo(
            "QUEUED" + " STARTED REQUEUED".repeat(5) + " STARTED COMMITTED INCLUDED SETTLED");
  }

  @Test
  void whatNoReaderMayBelieveIsDeadLetteredAndTheNextXtRuns() {
    scene.settle(scene.submitted(506));
    var built = publisher.built();
    tell(new SuperblockStatus.Reorged(built.number(), built.hash()));
    var corrupted = CorruptedTopics.corrupt(scene.network.raw(), scene.service, READ);
    scene.settle(scene.submitted(507));
    corrupted.awaitDeadLettered();
  }

  private SuperblockStatus included(Outcome.Built built) {
    var block = new L1BlockRef(7, TestPublisher.hash("block on L1"));
    return new SuperblockStatus.Included(
        built.number(), built.hash(), publisher.slot(), SENT, block);
  }

  private SuperblockStatus finalized(Outcome.Built built) {
    var block = new L1BlockRef(7, TestPublisher.hash("block on L1"));
    return new SuperblockStatus.Finalized(
        built.number(), built.hash(), publisher.slot(), SENT, block);
  }

  private void tell(SuperblockStatus status) {
    scene.network.send(L1, Topic.SUPERBLOCK, status);
  }

  @Test
  void aBundleThatIsDeferredCostsNoAttemptAndSaysWhy() throws SQLException {
    var ofGood = scene.trusted(482).xt(Wallet.A, B);
    var blamed = scene.trusted(483);
    var ofBad = blamed.xt(Wallet.A, B);
    var good = ofGood.id();
    var bad = ofBad.id();
    scene.submitTogether(481, ofGood, ofBad);

    publisher.awaitStart(bad);
    publisher.votesAgainst(bad, B);
    await().atMost(TIMEOUT).until(() -> timeline(client, bad).contains("DEFERRED"));
    publisher.commitAll(List.of(good, bad));

    for (var xt : List.of(good, bad)) {
      scene.awaitStatus(xt, COMMITTED);
      var report = client.xts().get(xt);
      assertThat(timeline(client, xt)).isEqualTo("QUEUED STARTED DEFERRED STARTED COMMITTED");
      assertThat(report.attempts()).isOne();
      var deferred = requireNonNull(report.timeline()).get(2);
      assertThat(requireNonNull(deferred.reason()).blamed()).isEqualTo(xt.equals(bad));
    }
    var bundles = requireNonNull(client.xts().get(good).bundles());
    assertThat(bundles.getFirst().ranWith()).containsExactly(bad);
    assertThat(scene.reputationOf(blamed)).as("its stake is forfeit").isEqualTo(1_800_000);
  }

  @Test
  void aHigherTipDoesNotOvertakeTheWalletsEarlierNonce() {
    // Only a signer with reputation has several xTs planned at a time, and gains from its tips.
    var wallet = scene.trusted(484);
    var cheap = wallet.xt(BigInteger.valueOf(10_000), Wallet.A, B);
    var generous = wallet.xt(Wallet.A, B);
    var ids = List.of(cheap.id(), generous.id());

    scene.submitTogether(485, cheap, generous);

    publisher.commitAll(ids);
    assertThat(publisher.bundlesOf(generous.id())).map(Bundle::ids).containsExactly(ids);
  }
}
