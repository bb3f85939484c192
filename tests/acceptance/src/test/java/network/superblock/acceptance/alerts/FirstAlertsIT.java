package network.superblock.acceptance.alerts;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.clientAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.api.superblock.SuperblockState;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.testkit.RawTopics;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new network is quiet and sends L1 nothing. Then the first event of each kind raises its alert.
 */
@Timeout(600)
@WholeNetwork
@Tag("nightly")
class FirstAlertsIT {
  private static final String ALERTS =
      "SequencerAlarm|DeadLetters|L1Reorged|BalanceLow|ServiceDown|RollupStalled|GatewayDown|NoLeader";
  private static final String RELAYER = "relayer-service";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Test
  void anIdleNetworkIsQuietAndEachFirstFaultRaisesItsAlert(@TempDir Path data) throws Exception {
    try (var network = TestDevnet.start(data);
        var raw = new RawTopics(network.devnet().endpoints().kafka())) {
      var l1 = network.devnet().chains().l1Client();
      var at = network.devnet().endpoints();
      var chain = at.sequencers().firstKey();
      var sequencer = requireNonNull(at.sequencers().get(chain));
      var gateway = requireNonNull(at.gateways().get(chain));
      var publisher = Accounts.l1Publisher().address();
      var metrics =
          new RecordedMetrics(
              List.of(
                  at.console(),
                  sequencer,
                  gateway,
                  requireNonNull(at.gateways().get(at.sequencers().lastKey())),
                  at.slotService(),
                  at.xtQueueService(),
                  at.blockStoreService(),
                  at.superblockService()),
              LIMIT);
      var relayer = network.devnet().plan().service(RELAYER).http();
      var relayerMetrics = new RecordedMetrics(List.of(relayer), LIMIT);
      for (var each : at.sequencers().keySet()) {
        awaitFunds(relayer, each, orders -> orders >= 20);
      }
      relayerMetrics.scrapeAndHold();
      relayerMetrics.expect("RelayerFundsLow");
      var other = at.sequencers().lastKey();
      leaveOneEther(Accounts.relayerKeys().getLast(), network.demos().rollup(other));
      network.finalizePingPong(Accounts.user(0));

      var nonce = l1.nextNonce(publisher);
      var slots = sum(at.superblockService(), "superblock_assembly_slots_total", "");
      metrics.scrape(14);
      awaitAbove(at.superblockService(), "superblock_assembly_slots_total", slots + 2);
      assertThat(l1.nextNonce(publisher)).as("after three idle slots").isEqualTo(nonce);
      metrics.expect(ALERTS + "|RollupUnresponsive|L1Unavailable|DependencyUnavailable");
      assertThat(new RunningService(sequencer).prometheus())
          .as("counters exist from the start")
          .contains("superblock_sequencer_alarms_total{", "superblock_dead_letters_total{");
      assertThat(clientAt(gateway).actuator().health("readiness").components())
          .as("a gateway serves its peers without Kafka")
          .containsKey("postgres")
          .doesNotContainKey("kafka");

      reorgASuperblock(network, l1);
      awaitAbove(at.superblockService(), "superblock_l1_reorged_total", 0);
      raw.write(new ProducerRecord<>("sbcp.block-verdict", new byte[] {42}));
      awaitAbove(at.xtQueueService(), "superblock_dead_letters_total", 0);
      l1.call("anvil_setBalance", publisher.toString(), "0xde0b6b3a7640000");
      l1.call("evm_mine");
      awaitAbove(at.superblockService(), "superblock_account_spent_eth_total", 1);
      var node = Files.readString(data.resolve("rollup-" + chain + "/anvil.pid")).strip();
      signal("STOP", node);
      try {
        awaitAbove(sequencer, "superblock_sequencer_alarms_total", 0);
      } finally {
        signal("CONT", node);
      }
      metrics.scrape(1);
      awaitFunds(relayer, other, orders -> orders < 20);
      relayerMetrics.scrapeAndHold();
      relayerMetrics.expectAmong(
          "alertname='RelayerFundsLow',chain='" + other + "'",
          "{alertname='RelayerFundsLow',chain='" + other + "'}");
      for (var service :
          List.of("xt-queue-service", "sequencer-" + chain, "p2p-gateway-" + chain)) {
        network.devnet().stop(service);
      }
      metrics.scrape(12);
      awaitAbove(at.slotService(), "superblock_rollup_head_age_seconds", "\"" + chain + "\"", 15);
      metrics.scrape(14);
      metrics.expect(
          ALERTS,
          "{alertname='SequencerAlarm',replica='sequencer/" + chain + "'}",
          "{alertname='DeadLetters'}",
          "{alertname='L1Reorged'}",
          "{alertname='BalanceLow',replica='superblock-service/devnet'}",
          "{alertname='ServiceDown'}",
          "{alertname='RollupStalled',replica='sequencer/" + chain + "'}",
          "{alertname='GatewayDown',replica='p2p-gateway/" + chain + "'}");
      metrics.expectAmong(
          "alertname='RollupUnresponsive',chain='" + chain + "'",
          "{alertname='RollupUnresponsive',chain='" + chain + "'}");

      stopTheRest(network.devnet(), metrics);
      metrics.expect(
          "NoLeader|L1Unavailable|DependencyUnavailable",
          "{alertname='NoLeader'}",
          "{alertname='L1Unavailable'}",
          "{alertname='DependencyUnavailable',dependency='kafka'}",
          "{alertname='DependencyUnavailable',dependency='postgres'}");
      metrics.expectFired("GatewayLostItsPeers");
      loseTheRelayer(network.devnet(), chain, relayerMetrics);
      assumeTrue(RecordedMetrics.HAS_PROMTOOL, "promtool is missing: apt install prometheus");
      metrics.verify();
      relayerMetrics.verify();
    }
  }

  /** The relayer has ether on the stopped rollup, but cannot know that. Then it stops too. */
  private static void loseTheRelayer(Devnet devnet, ChainId stopped, RecordedMetrics metrics)
      throws InterruptedException {
    awaitFunds(devnet.plan().service(RELAYER).http(), stopped, orders -> orders.isNaN());
    metrics.scrapeAndHold();
    metrics.expectAmong(
        "alertname='RelayerFundsLow',chain='" + stopped + "'",
        "{alertname='RelayerFundsLow',chain='" + stopped + "'}");
    var down = "alertname='ServiceDown',service='" + RELAYER + "'";
    metrics.expectAmong(down);
    devnet.stop(RELAYER);
    metrics.scrapeAndHold();
    metrics.expectAmong(down, "{alertname='ServiceDown'}");
  }

  private static void leaveOneEther(DevKey key, NodeClient rollup) {
    var rest = rollup.balance(key.address()).amount().subtract(BigInteger.TEN.pow(18));
    var to = Optional.of(Accounts.owner().address());
    var usual = DevKey.unsigned(rollup.nextNonce(key.address()), to, Bytes.EMPTY, 21_000);
    var transfer =
        new Transaction(
            usual.type(),
            usual.nonce(),
            21_000,
            usual.feeCap(),
            usual.tipCap(),
            to,
            new Wei(rest),
            Bytes.EMPTY,
            List.of());
    var chain = rollup.chain();
    rollup.awaitSuccess(
        rollup.send(SignedTransaction.sign(transfer, key.signingKey(), chain).raw()));
  }

  private static void awaitFunds(URI relayer, ChainId chain, Predicate<Double> wanted) {
    await("the relayer's funds on " + chain)
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(500))
        .until(
            () -> sum(relayer, "superblock_relayer_affordable_orders", "\"" + chain + "\""),
            wanted);
  }

  private static void stopTheRest(Devnet devnet, RecordedMetrics metrics) {
    devnet.stop("slot-service");
    devnet.chains().l1().stop();
    Runnable record =
        () -> {
          new RunningService(devnet.endpoints().blockStoreService())
              .awaitDown("l1", "kafka", "postgres");
          metrics.scrape(14);
        };
    var stores = devnet.infrastructure().ownStores();
    stores.withoutPostgres(() -> stores.withoutKafka(record));
  }

  /** L1 stops making blocks by itself, so that the superblock cannot become final first. */
  private static void reorgASuperblock(TestDevnet network, NodeClient l1) {
    l1.call("evm_setIntervalMining", 0);
    network.submit(network.sign(Demo.PINGPONG, Accounts.user(1)));
    awaitLatest(network, SuperblockState.SENT);
    l1.call("evm_mine");
    awaitLatest(network, SuperblockState.INCLUDED);
    l1.call("anvil_reorg", 1, List.of());
  }

  private static void signal(String name, String pid) throws Exception {
    assertThat(new ProcessBuilder("kill", "-" + name, pid).start().waitFor()).isZero();
  }

  private static void awaitLatest(TestDevnet network, SuperblockState status) {
    await().atMost(LIMIT).until(() -> network.superblocks().get("latest").status(), status::equals);
  }

  private static void awaitAbove(URI service, String metric, double value) {
    awaitAbove(service, metric, "", value);
  }

  private static void awaitAbove(URI service, String metric, String label, double value) {
    await(metric)
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> sum(service, metric, label) > value);
  }

  private static double sum(URI service, String metric, String label) {
    return new RunningService(service)
        .prometheus()
        .lines()
        .filter(line -> line.startsWith(metric + "{") && line.contains(label))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
