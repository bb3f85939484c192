package network.superblock.xtqueue;

import static network.superblock.testkit.TestNetwork.PATIENCE;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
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
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows the results of xTs from the verdicts to the report and the stream. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ResultsTest {
  private static final Hash32 HASH = TestPublisher.hash("transaction");
  private static final ContractLog LOG =
      new ContractLog(Address.ZERO, List.of(HASH), Bytes.fromHex("cafe"));

  private final ManualRegistry registry = new ManualRegistry();
  private TestNetwork network;
  private ConfigurableApplicationContext queue;
  private QueueClient client;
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
    assertThat(client.text("/api/v1/xts/" + xt)).contains("STARTED").doesNotContain("results");

    publisher.votesFor(xt);

    assertThat(streamed(xt, "COMMITTED").get("results")).isEqualTo(results(12, 21));
    queue.close();
    startQueue();
    assertThat(client.xt(xt).get("results")).isEqualTo(results(12, 21));
    assertThat(client.xt(xt).has("blocks")).isFalse();
    include(xt);
    assertThat(client.timeline(xt)).isEqualTo("QUEUED STARTED COMMITTED INCLUDED");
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

    awaitStatus(xt, "COMMITTED");
    assertThat(client.text("/api/v1/xts/" + xt)).contains("REQUEUED").doesNotContain("results");
    candidate(B, second, 1, xt, 22);
    include(xt);
    assertThat(streamed(xt, "CORRECTED").get("results")).isEqualTo(results(12, 22));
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

    awaitStatus(xt, "ABORTED");
    candidate(A, instance, 2, xt, 12);
    // These blocks follow the late verdict in its topic.
    include(other);
    assertThat(client.text("/api/v1/xts/" + xt)).doesNotContain("results", "CORRECTED");
  }

  @Test
  void anXtThatIsPutBackIsCorrectedOnlyIfItsResultsDiffer() {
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
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(client.timeline(xt))
                .isEqualTo(
                    "QUEUED STARTED COMMITTED INCLUDED REWOUND INCLUDED"
                        + " REWOUND CORRECTED INCLUDED REWOUND CORRECTED INCLUDED"));
    assertThat(client.xt(xt).get("results")).isEqualTo(results(13, 21));
    assertThat(client.xt(xt).get("timeline").findValues("results"))
        .containsExactly(results(11, 21), results(13, 21));
  }

  private void startQueue() {
    queue = registry.queue(network, "queue").start();
    client = new QueueClient(queue);
    client.awaitReady();
  }

  private XtId started(int wallet) {
    var xt = new Wallet(wallet).xt(A, B);
    assertThat(client.submit(xt).status()).isEqualTo(202);
    publisher.awaitStart(xt.id());
    awaitStatus(xt.id(), "STARTED");
    return xt.id();
  }

  private void include(XtId xt) {
    awaitStatus(xt, "COMMITTED");
    publisher.makeBlocks();
    awaitStatus(xt, "INCLUDED");
  }

  private void awaitStatus(XtId xt, String status) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(client.status(xt)).isEqualTo(status));
  }

  private JsonNode streamed(XtId xt, String name) {
    try (var events = new EventReader(client.stream("/api/v1/xts/" + xt + "/events", ""))) {
      var event = events.next();
      while (!event.name().equals(name)) {
        event = events.next();
      }
      return JsonMapper.shared().readTree(event.data());
    }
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

  private static JsonNode results(int gasOnA, int gasOnB) {
    return JsonMapper.shared().readTree("[%s, %s]".formatted(leg(A, gasOnA), leg(B, gasOnB)));
  }

  private static String leg(ChainId chain, int gas) {
    return """
    {"chainId": %s, "transactions": [{"hash": "%s", "status": "success", "gasUsed": %d,
      "logs": [{"address": "%s", "topics": ["%s"], "data": "0xcafe"}], "logsCut": true}]}
    """
        .formatted(chain, HASH, gas, Address.ZERO, HASH);
  }
}
