package network.superblock.superblock;

import static network.superblock.superblock.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.superblock.l1.TestL1;
import network.superblock.testkit.CutLine;
import network.superblock.testkit.LaggingBalancer;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.TestSigner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The service with lagging L1 nodes, high fees, an empty wallet and a stranger who has its key. */
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
class L1FaultsTest {

  private static final String PUBLISHER = TestL1.publisher().toString();
  private static final long GWEI = 1_000_000_000;

  private final TestNetwork network = TestNetwork.shared();
  private final TestL1 l1 = network.l1;
  private boolean hasOtherSettings;

  @AfterEach
  void leaveNothingWaiting() {
    if (hasOtherSettings) {
      restart(Map.of());
    }
    l1.nextBaseFee(GWEI);
    network.mineUntil(network.build().number(), "FINALIZED");
  }

  @Test
  void reportsNoReorgWhenALaggingNodeAnswers() throws Exception {
    try (var balancer = new LaggingBalancer(l1.node().rpc(), TestL1.CHAIN.value())) {
      var settings = Map.<String, Object>of("superblock.l1.url", balancer.url());
      restart(settings);
      var number = network.build().number();
      network.awaitStatus(number, "SENT");
      l1.mine(1);
      network.awaitStatus(number, "INCLUDED");
      var reorgs = reorgs();

      balancer.lagFor(request -> request.contains("eth_getLogs"));
      await().atMost(SOON).until(() -> balancer.staleAnswers() > 10);
      assertThat(reorgs()).as("after old logs").isEqualTo(reorgs);

      balancer.lagFor(_ -> true);
      restart(settings);
      await().atMost(SOON).until(this::settlement, status -> status.contains("is behind"));
      assertThat(reorgs()).as("after an old head and a restart").isEqualTo(reorgs);
      assertThat(network.superblock(number).get("status").asString()).isEqualTo("INCLUDED");
      assertThat(network.metric("superblock_publishing_stuck", "")).isEqualTo(1);
      RecordedMetrics.assertRaises("PublishingStuck", network.uri("/"));

      var turn = new AtomicInteger();
      balancer.lagFor(
          request -> !request.contains("eth_sendRaw") && turn.incrementAndGet() % 2 == 0);
      network.mineUntil(network.build().number(), "FINALIZED");
      assertThat(reorgs()).as("with both nodes in turn").isEqualTo(reorgs);

      staysReadyOverQuota(balancer);
    }
  }

  private void staysReadyOverQuota(LaggingBalancer balancer) {
    await().atMost(SOON).until(() -> l1Available() == 1);
    balancer.exceedQuota();
    await().atMost(SOON).until(() -> l1Available() == 0);
    assertThat(network.get("/actuator/health/readiness").statusCode()).isEqualTo(200);
    assertThat(network.get("/api/v1/superblocks/latest").statusCode()).isEqualTo(200);
  }

  @Test
  void leavesOutEndpointsThatLagOrFailOrRunAnotherChain() throws Exception {
    try (var lagging = new LaggingBalancer(l1.node().rpc(), TestL1.CHAIN.value());
        var otherChain = EthereumNode.start(NodeOptions.l2(5));
        var line = new CutLine(l1.node().port().number())) {
      lagging.lagFor(_ -> true);
      line.mend();
      l1.mine(3);
      var urls =
          "%s,%s,http://127.0.0.1:%d,%s"
              .formatted(lagging.url(), otherChain.rpc(), line.port(), l1.node().rpc());
      restart(Map.of("superblock.l1.url", urls, "superblock.l1.chain-id", TestL1.CHAIN.value()));
      awaitUsable(0, 0, 1, 1);
      await()
          .atMost(SOON)
          .untilAsserted(() -> {
            var heads = byEndpoint("superblock_l1_endpoint_head");
            assertThat(heads.getLast() - heads.getFirst()).isEqualTo(3);
            assertThat(heads.get(1)).as("the head of another chain is not compared").isEqualTo(-1);
          });

      line.cut();
      network.mineUntil(network.build().number(), "FINALIZED");
      awaitUsable(0, 0, 0, 1);
      RecordedMetrics.assertRaises("L1EndpointLeftOut", network.uri("/"));

      line.mend();
      lagging.lagFor(_ -> false);
      awaitUsable(1, 0, 1, 1);

      lagging.refuse(request -> !request.matches(".*eth_(blockNumber|chainId).*"));
      network.mineUntil(network.build().number(), "FINALIZED");
    }
  }

  @Test
  void namesAStrangersTransactionUnderItsNonce(CapturedOutput log) {
    var nonce = Long.decode(l1.call("eth_getTransactionCount", PUBLISHER, "latest").asString());
    l1.call(
        "eth_sendTransaction",
        Map.of(
            "from", PUBLISHER, "to", PUBLISHER, "gasPrice", "0x" + Long.toHexString(900 * GWEI)));
    var number = network.build().number();

    assertThat(await().atMost(SOON).until(this::settlement, status -> status.contains("STUCK")))
        .contains(
            "nonce " + nonce,
            " gwei",
            "Somebody else uses the key of " + PUBLISHER,
            "settlement authority");
    l1.mine(1);
    network.awaitStatus(number, "SENT");
    assertThat(log.getAll()).containsOnlyOnce("has spent nonce " + nonce);
  }

  @Test
  void warnsOnceOfHighFeesAndThenSendsTheBacklogInOneTransaction(CapturedOutput log) {
    l1.nextBaseFee(300 * GWEI);
    l1.mine(1);
    network.awaitNewestBlock();
    var numbers = Stream.generate(() -> network.build().number()).limit(5).toList();
    network.awaitStatus(numbers.getLast(), "QUEUED");
    for (var fee : List.of(4001, 4002, 4003)) {
      l1.nextBaseFee(fee * GWEI);
      l1.mine(1);
      await()
          .atMost(SOON)
          .until(
              this::settlement,
              status -> status.contains("STUCK") && status.contains(fee.toString()));
    }
    var mined = network.metric("superblock_l1_transactions_total", "included");

    l1.nextBaseFee(GWEI);
    l1.mine(1);
    for (var number : numbers) {
      network.awaitStatus(number, "SENT");
    }
    l1.mine(1);
    network.awaitStatus(numbers.getLast(), "INCLUDED");
    network.mineUntil(numbers.getLast(), "FINALIZED");

    assertAll(
        () ->
            assertThat(
                    numbers.stream()
                        .map(number -> network.superblock(number).at("/l1/transaction"))
                        .distinct())
                .hasSize(1),
        () ->
            assertThat(network.metric("superblock_l1_transactions_total", "included"))
                .isEqualTo(mined + 1),
        () ->
            assertThat(
                    log.getAll()
                        .lines()
                        .filter(line -> line.matches(".*WARN.*cannot be published.*")))
                .hasSize(1),
        () -> assertThat(log.getAll()).containsOnlyOnce("publishing works again"));
  }

  @Test
  void logsOneWarningAndOneAllClearForAnOutage(CapturedOutput log) {
    try (var line = new CutLine(l1.node().port().number())) {
      line.mend();
      restart(
          Map.of(
              "superblock.l1.url",
              "http://127.0.0.1:" + line.port(),
              "superblock.l1.timeout",
              "10s"));
      network.mineUntil(network.build().number(), "FINALIZED");
      var before = log.getOut().length();

      line.cut();
      // The settlement loop would warn after six seconds if the outage were its own.
      await()
          .atMost(SOON)
          .during(Duration.ofSeconds(10))
          .until(this::settlement, status -> status.contains("AWAY"));
      assertThat(network.metric("superblock_publishing_stuck", "")).isEqualTo(1);
      line.mend();
      network.mineUntil(network.build().number(), "FINALIZED");
      await().atMost(SOON).until(() -> network.metric("superblock_publishing_stuck", "") == 0);
      await().atMost(SOON).until(() -> log.getOut().substring(before).contains("l1 is back"));

      var lines =
          log.getOut()
              .substring(before)
              .lines()
              .filter(text -> text.matches(".* (n\\.s|network\\.superblock)\\..*"))
              .toList();
      assertThat(lines)
          .filteredOn(text -> text.contains("WARN"))
          .singleElement()
          .asString()
          .contains("l1 cannot be used");
      assertThat(lines)
          .filteredOn(text -> text.matches(".*(is back|works again|goes on).*"))
          .hasSize(1);
    }
  }

  @Test
  void measuresItsBalanceAndSpending() {
    l1.call("anvil_setBalance", PUBLISHER, "0x6124fee993bc0000");
    l1.mine(1);
    await().atMost(SOON).until(() -> ether("balance_eth") == 7);
    var before = ether("spent_eth_total");

    network.mineUntil(network.build().number(), "FINALIZED");

    assertThat(ether("spent_eth_total") - before)
        .isPositive()
        .isCloseTo(7 - ether("balance_eth"), within(1e-9));
  }

  @Test
  void publishesWithAKeyInAnOutsideSigner(CapturedOutput log) {
    try (var signer = new TestSigner(TestL1.PUBLISHER_KEY)) {
      signer.answerWith(_ -> "locked");
      restart(
          Map.of(
              "superblock.publishing.key",
              "",
              "superblock.publishing.signer.url",
              signer.url(),
              "superblock.publishing.signer.public-key",
              signer.publicKey()));
      var number = network.build().number();
      await().atMost(SOON).until(this::settlement, status -> status.contains("the signer at"));

      await()
          .atMost(SOON)
          .untilAsserted(
              () -> assertThat(log.getAll()).containsPattern("WARN.*settlement keeps failing"));
      signer.answerWith(TestSigner.signing(TestL1.PUBLISHER_KEY));
      network.mineUntil(number, "FINALIZED");
    }
  }

  private void restart(Map<String, Object> settings) {
    hasOtherSettings = true;
    network.stopService();
    network.startService(settings);
  }

  private double l1Available() {
    return network.metric("superblock_dependency_available", "\"l1\"");
  }

  private String settlement() {
    return network.get("/api/v1/settlement").body();
  }

  private List<String> reorgs() {
    return network.texts(
        "SELECT id FROM superblock_event WHERE type = 'superblock-reorged' ORDER BY id");
  }

  private double ether(String metric) {
    return network.metric("superblock_account_" + metric, PUBLISHER);
  }

  private void awaitUsable(Integer... expected) {
    await()
        .atMost(SOON)
        .until(() -> byEndpoint("superblock_l1_endpoint_usable"), List.of(expected)::equals);
  }

  private List<Integer> byEndpoint(String metric) {
    return Stream.of(1, 2, 3, 4).map(n -> (int) network.metric(metric, "endpoint=\"" + n)).toList();
  }
}
