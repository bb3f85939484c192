package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.COMMITTED;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.protocol.queue.StatusName.STARTED;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.QueueAssertions.awaitStatus;
import static network.superblock.xtqueue.QueueAssertions.timeline;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Objects;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.LegReport;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.messages.Topic;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.PostgresAdmin;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

/** Follows the results of xTs from the verdicts to the report and the stream. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("acceptance")
class ResultsIT {
  private static final Hash32 HASH = TestPublisher.hash("transaction");
  private static final ContractLog LOG =
      new ContractLog(Address.ZERO, List.of(HASH), Bytes.fromHex("cafe"));

  private final ManualRegistry registry = new ManualRegistry();
  private TestNetwork network;
  private ConfigurableApplicationContext queue;
  private RunningService service;
  private SuperblockClient client;
  private TestPublisher publisher;

  @BeforeAll
  void start() {
    network = TestNetwork.start();
    startQueue();
    publisher = network.closing(new TestPublisher(network));
  }

  /** A rollup that has rewound gets no xT before the next slot. */
  @BeforeEach
  void nextSlot() {
    publisher.nextSlot();
  }

  @AfterAll
  void stop() {
    network.close();
  }

  @Test
  void committedHasTheResultsOfTheLastVotesAlsoAcrossARestart() {
    var xt = started(1);
    var instance = publisher.instanceOf(xt);
    candidate(A, instance, 1, xt, 11);
    candidate(A, instance, 2, xt, 12);
    candidate(A, instance, 1, xt, 11);
    queue.close();
    startQueue();
    candidate(B, instance, 1, xt, 21);
    assertThat(rawReport(xt).text()).contains("STARTED").doesNotContain("results");

    publisher.votesFor(xt);

    assertThat(streamed(xt, "COMMITTED").results()).isEqualTo(results(12, 21));
    queue.close();
    startQueue();
    assertThat(rawReport(xt).json().required("results"))
        .containsExactly(legJson(A, 12), legJson(B, 21));
    assertThat(client.xts().get(xt).blocks()).isNull();
    include(xt);
    assertThat(timeline(client, xt)).isEqualTo("QUEUED STARTED COMMITTED INCLUDED");
  }

  @Test
  void aRestoreOfPostgresRevivesNoCancelledXt() {
    var postgres = new PostgresAdmin(network.database());
    var name = network.database().name();
    // The third rollup is in no slot, so this xT stays in the queue.
    var xt = assertQueued(client, new Wallet(41).xt(A, Wallet.C));
    queue.close();
    postgres.onServer("CREATE DATABASE %1$s_backup TEMPLATE %1$s".formatted(name));
    startQueue();
    var later = assertQueued(client, new Wallet(42).xt(A, B));
    publisher.awaitStart(later);
    publisher.votesAgainst(later, A);
    awaitStatus(client, later, StatusName.ABORTED);
    assertThat(timeline(client, xt)).as("after a mere restart").isEqualTo("QUEUED");
    client.xts().cancelAsOperator(xt);
    queue.close();

    postgres.onServer(
        "DROP DATABASE " + name, "ALTER DATABASE %1$s_backup RENAME TO %1$s".formatted(name));
    startQueue();

    awaitStatus(client, xt, StatusName.CANCELLED);
    awaitStatus(client, later, StatusName.ABORTED);
  }

  @Test
  void aRestoreOfPostgresBringsBackTheXtsThatRanSinceTheBackup() {
    var postgres = new PostgresAdmin(network.database());
    var name = network.database().name();
    queue.close();
    postgres.onServer("CREATE DATABASE %1$s_backup TEMPLATE %1$s".formatted(name));
    startQueue();
    var request = new Wallet(40).xt(A, B);
    var xt = assertQueued(client, request);
    publisher.awaitStart(xt);
    candidate(A, publisher.instanceOf(xt), 1, xt, 11);
    candidate(B, publisher.instanceOf(xt), 1, xt, 21);
    publisher.votesFor(xt);
    include(xt);
    queue.close();
    network.clock().advance(Wallet.LIFETIME);

    postgres.onServer(
        "DROP DATABASE " + name, "ALTER DATABASE %1$s_backup RENAME TO %1$s".formatted(name));
    startQueue();

    assertThat(rawReport(xt).status()).isEqualTo(200);
    awaitStatus(client, xt, INCLUDED);
    assertThat(timeline(client, xt)).isEqualTo("QUEUED STARTED COMMITTED INCLUDED");
    assertThat(client.xts().get(xt).results()).isEqualTo(results(11, 21));
  }

  @Test
  void anAttemptThatDoesNotCommitShowsNoResultsAndLendsNoneToTheNext() {
    var xt = started(2);
    var first = publisher.instanceOf(xt);
    candidate(A, first, 1, xt, 11);
    candidate(B, first, 1, xt, 21);
    publisher.votesAgainst(xt, B, VoteRefusal.Cause.NODE_UNAVAILABLE);
    publisher.awaitStart(xt);
    var second = publisher.instanceOf(xt);
    candidate(A, second, 1, xt, 12);

    publisher.votesFor(xt);

    awaitStatus(client, xt, COMMITTED);
    assertThat(rawReport(xt).text()).contains("REQUEUED").doesNotContain("results");
    candidate(B, second, 1, xt, 22);
    include(xt);
    assertThat(streamed(xt, "CORRECTED").results()).isEqualTo(results(12, 22));
  }

  @Test
  void anAbortedXtKeepsItsResultsSecret() {
    var other = started(4);
    publisher.votesFor(other);
    var xt = started(3);
    var instance = publisher.instanceOf(xt);
    candidate(A, instance, 1, xt, 11);
    candidate(B, instance, 1, xt, 21);

    publisher.votesAgainst(xt, B);

    awaitStatus(client, xt, ABORTED);
    candidate(A, instance, 2, xt, 12);
    // These blocks follow the late verdict in its topic.
    include(other);
    assertThat(rawReport(xt).text()).doesNotContain("results", "CORRECTED");
  }

  @Test
  void anXtThatIsRestoredIsCorrectedOnlyIfItsResultsDiffer() {
    var common = publisher.rollup(A).head();
    var xt = started(5);
    var instance = publisher.instanceOf(xt);
    candidate(A, instance, 1, xt, 11);
    candidate(B, instance, 1, xt, 21);
    publisher.votesFor(xt);
    include(xt);

    for (var gas : List.of(11, 12, 13)) {
      publisher.rewind(A, common, xt);
      publisher.makeBlock(A, legs(instance, xt, gas));
    }

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(timeline(client, xt))
                .isEqualTo(
                    "QUEUED STARTED COMMITTED INCLUDED REWOUND INCLUDED"
                        + " REWOUND CORRECTED INCLUDED REWOUND CORRECTED INCLUDED"));
    assertThat(client.xts().get(xt).results()).isEqualTo(results(13, 21));
    assertThat(client.xts().get(xt).timeline())
        .map(EventReport::results)
        .filteredOn(Objects::nonNull)
        .containsExactly(results(11, 21), results(13, 21));
  }

  private void startQueue() {
    queue = registry.queue(network, "queue").start();
    service = RunningService.of(queue);
    client = service.client();
    service.awaitReady();
  }

  private XtId started(int wallet) {
    var xt = new Wallet(wallet).xt(A, B);
    assertQueued(client, xt);
    publisher.awaitStart(xt.id());
    awaitStatus(client, xt.id(), STARTED);
    return xt.id();
  }

  private void include(XtId xt) {
    awaitStatus(client, xt, COMMITTED);
    publisher.makeBlocks();
    awaitStatus(client, xt, INCLUDED);
  }

  /** No field at any depth may give away results, so some tests search the whole text. */
  private RawHttp.Response rawReport(XtId xt) {
    return service.raw().get("/api/v1/xts/" + xt);
  }

  private EventReport streamed(XtId xt, String name) {
    return requireNonNull(
        client.events(xt).filter(event -> event.event().equals(name)).blockFirst(TIMEOUT));
  }

  private void candidate(ChainId chain, InstanceId instance, int vote, XtId xt, int gas) {
    network.send(
        TestPublisher.STORE,
        Topic.BLOCK_VERDICT,
        new BlockVerdict.CandidateAccepted(
            chain,
            instance,
            new VoteNumber(vote),
            HASH,
            Digests.NONE,
            CheckedBy.EVIDENCE,
            legs(instance, xt, gas)));
  }

  private static List<LegResult> legs(InstanceId instance, XtId xt, int gas) {
    var result = new LegResult.TransactionResult(HASH, gas, List.of(LOG), true);
    return List.of(new LegResult(instance, xt, List.of(result)));
  }

  private static List<LegReport> results(int gasOnA, int gasOnB) {
    return List.of(leg(A, gasOnA), leg(B, gasOnB));
  }

  private static LegReport leg(ChainId chain, int gas) {
    return ApiJson.MAPPER.treeToValue(legJson(chain, gas), LegReport.class);
  }

  private static JsonNode legJson(ChainId chain, int gas) {
    var json =
        """
        {"chainId": %s, "transactions": [{"hash": "%s", "status": "success", "gasUsed": %d,
          "logs": [{"address": "%s", "topics": ["%s"], "data": "0xcafe"}], "logsCut": true}]}
        """
            .formatted(chain, HASH, gas, Address.ZERO, HASH);
    return ApiJson.MAPPER.readTree(json);
  }
}
