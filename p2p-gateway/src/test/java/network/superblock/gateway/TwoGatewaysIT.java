package network.superblock.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.ProblemAssertions.ifFound;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.superblock.api.gateway.CommitmentView;
import network.superblock.api.gateway.GatewayEvent;
import network.superblock.api.network.HealthReport;
import network.superblock.client.GatewayApi;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.SdkMetrics;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** Two gateways on Postgres, without Kafka, over loopback. */
@Timeout(300)
@Tag("acceptance")
class TwoGatewaysIT {

  private static final ChainId CHAIN = GatewaySettings.CHAIN;

  private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();
  private final List<HttpServer> servers = new ArrayList<>();
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    contexts.forEach(ConfigurableApplicationContext::close);
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void aGatewayThatWasAwayCatchesUpWithoutGaps() {
    var databaseA = SharedPostgres.databaseOf(TwoGatewaysIT.class);
    var databaseB = SharedPostgres.databaseOf(TwoGatewaysIT.class);
    var a = start("a", databaseA, Optional.empty());
    var address = bean(a).node().orElseThrow().host().addresses().getFirst().toString();
    assertThat(readiness(a).details())
        .extractingByKeys("synced", "peers")
        .map(String::valueOf)
        .containsExactly("false", "0");
    var b = start("b", databaseB, Optional.of(address));
    var topic = "/taiko/" + CHAIN + "/0/preconfirmationCommitments";
    eventually("the mesh", () -> isMeshed(a, topic) && isMeshed(b, topic));
    var lists = sdk(a).config().protocols().txListTopic();
    eventually("the mesh of lists", () -> isMeshed(a, lists) && isMeshed(b, lists));

    var blocks = Promises.chain(6);
    var path = "/api/v1/chains/" + CHAIN + "/preconfirmations";
    assertThat(raw(a).post(path, Promises.publication(blocks.getFirst(), 0)).status())
        .isEqualTo(202);
    publish(a, blocks.get(1), 1);
    publish(a, blocks.get(2), 2);
    eventually("three at b", () -> head(b) == 3);
    try (var events = raw(b).eventsAfter("/api/v1/events", 0)) {
      for (var block : blocks.subList(0, 3)) {
        var accepted = events.until(event -> event.name().equals("CommitmentAccepted")).getLast();
        assertThat(accepted.as(GatewayEvent.class).commitment())
            .returns(Promises.hex(block), CommitmentView::signed);
      }
    }
    var hash = blocks.getFirst().preconfirmation().hash();
    assertThat(api(b).commitment(CHAIN, hash).signed()).isEqualTo(Promises.hex(blocks.getFirst()));
    RunningService.of(b).awaitReady();
    assertThat(readiness(b).details())
        .extractingByKeys("listening", "synced", "peers")
        .map(String::valueOf)
        .containsExactly("true", "true", "1");
    measuresEverything(a, b);
    var identity = bean(b).node().orElseThrow().host().peerId();
    b.close();

    eventually("a alone", () -> !isMeshed(a, topic) && !isMeshed(a, lists));
    // It keeps these blocks, though nobody hears them.
    for (var i : List.of(3, 4, 5)) {
      assertRefused(() -> publish(a, blocks.get(i), i), 503, "no-peers");
    }
    assertThat(head(a)).isEqualTo(6);
    var again = start("b", databaseB, Optional.of(address));
    assertThat(bean(again).node().orElseThrow().host().peerId()).isEqualTo(identity);
    eventually("six at b", () -> head(again) == 6);
    assertThat(api(again).commitments(CHAIN, 0, 10, null).items())
        .map(CommitmentView::signed)
        .isEqualTo(blocks.stream().map(Promises::hex).toList());
    var list = Promises.list(5);
    eventually(
        "the last list", () -> ifFound(() -> api(again).txList(CHAIN, list.hash())).isPresent());
    assertThat(api(again).peers()).hasSize(1);
  }

  /** Checks the meters of a running gateway, under the names that Prometheus sees. */
  private static void measuresEverything(
      ConfigurableApplicationContext a, ConfigurableApplicationContext b) {
    var garbage = ByteString.copyFromUtf8("garbage");
    var known = RawTxList.of(ByteString.copyFromUtf8("known"));
    sdk(b).storage().storeTxList(known, Instant.EPOCH);
    sdk(a).publish(known).join();
    var topic = sdk(a).config().protocols().txListTopic();
    bean(a).node().orElseThrow().host().gossip().publish(topic, garbage);
    for (var name : metrics()) {
      eventually(
          name,
          () ->
              Stream.of(a, b)
                  .anyMatch(each -> RunningService.of(each).prometheus().contains("\n" + name)));
    }
  }

  private static List<String> metrics() {
    return List.of(
        SdkMetrics.GOSSIP_RECEIVED + "{",
        SdkMetrics.GOSSIP_PUBLISH + "{",
        SdkMetrics.REQUESTS + "{",
        SdkMetrics.REQUEST_LATENCY + "_count{",
        SdkMetrics.CACHE_HITS + "{",
        SdkMetrics.VALIDATION_FAILURES + "{",
        SdkMetrics.PEER_SCORE + "{",
        SdkMetrics.BYTES + "{",
        SdkMetrics.BANS,
        SdkMetrics.PENDING + "{",
        SdkMetrics.HEAD + "{",
        SdkMetrics.SYNC_STATUS + "{",
        SdkMetrics.PEERS);
  }

  @Test
  void respondsWithProblems() throws Exception {
    var a = startWith(schedule(Promises.KEY.address(), Promises.WINDOW));
    assertThat(readiness(a).status()).as("its peer is not there").isEqualTo("DOWN");
    var end =
        a.getBean(MeterRegistry.class).get(SdkMetrics.SCHEDULE_END).tag("chain", CHAIN.toString());
    eventually("the schedule", () -> end.gauge().value() == Promises.WINDOW);
    assertThat(RunningService.of(a).prometheus()).contains(SdkMetrics.SCHEDULE_END + "{");
    assertRefused(() -> api(a).head(new ChainId(5)), 404, "not-found");
    assertThat(raw(a).get("/api/v1/chains/" + CHAIN + "/commitments/0x12").status()).isEqualTo(400);
    var refused =
        assertRefused(() -> publish(a, Promises.forged(), 0), 422, "preconfirmation-refused");
    assertThat(refused.detail()).contains("wrong_slot_signer");
    assertRefused(() -> publish(a, Promises.chain(1).getFirst(), 0), 503, "no-peers");
    assertThat(RunningService.of(a).prometheus()).contains("p2p_gossip_publish_total");
    assertThat(raw(a).get("/v3/api-docs").text()).contains("/chains/{chainId}/preconfirmations");
  }

  /** The clock of promtool starts at 0, so the schedule must end within its first minutes. */
  @Test
  void aScheduleThatHasEndedRaisesAnAlert() throws IOException {
    var a = startWith(schedule(Promises.KEY.address(), 120));
    var end = a.getBean(MeterRegistry.class).get(SdkMetrics.SCHEDULE_END);
    eventually("the schedule", () -> end.gauge().value() == 120);
    RecordedMetrics.assertRaises("ScheduleEnds", RunningService.of(a).base());
  }

  /** Every scrape is real, because any gateway is behind for a moment when it starts. */
  @Test
  @Tag("nightly")
  void aGatewayWhosePeerCarriesAnotherChainRaisesAnAlert() {
    var database = SharedPostgres.databaseOf(TwoGatewaysIT.class);
    var settings = GatewaySettings.of(database, directory.resolve("a.key"), List.of());
    settings.put("gateway.chains[0].id", 5);
    var a = ServiceApplication.start(GatewayApplication.class, GatewayApplication.NAME, settings);
    contexts.add(a);
    eventually("the other chain", () -> !bean(a).chains().isEmpty());
    var address = bean(a).node().orElseThrow().host().addresses().getFirst().toString();
    var b = start("b", SharedPostgres.databaseOf(TwoGatewaysIT.class), Optional.of(address));
    eventually("the peer", () -> String.valueOf(readiness(b).details().get("peers")).equals("1"));

    var metrics = new RecordedMetrics(List.of(RunningService.of(b).base()), Duration.ofMinutes(1));
    metrics.scrape(63);
    metrics.expect("GatewayBehind", "{alertname='GatewayBehind',chain='" + CHAIN + "'}");
    metrics.verify();
  }

  /** Starts a gateway that follows this schedule, and whose only peer is not there. */
  private ConfigurableApplicationContext startWith(HttpServer schedule) {
    var settings =
        GatewaySettings.of(
            SharedPostgres.databaseOf(TwoGatewaysIT.class),
            directory.resolve("a.key"),
            List.of("/ip4/127.0.0.1/tcp/1"));
    settings.remove("gateway.chains[0].signers");
    settings.put(
        "gateway.chains[0].schedule", "http://127.0.0.1:" + schedule.getAddress().getPort());
    return start(settings);
  }

  private ConfigurableApplicationContext start(
      String name, PostgresDatabase database, Optional<String> peer) {
    var settings =
        GatewaySettings.of(database, directory.resolve(name + ".key"), peer.stream().toList());
    return start(settings);
  }

  private ConfigurableApplicationContext start(Map<String, Object> settings) {
    var context =
        ServiceApplication.start(GatewayApplication.class, GatewayApplication.NAME, settings);
    contexts.add(context);
    eventually("the node", () -> bean(context).chains().containsKey(CHAIN));
    return context;
  }

  /** Publishes a schedule that gives one signer every window until a Unix time. */
  private HttpServer schedule(Address signer, long end) throws IOException {
    var window = "{\"start\": 0, \"end\": %d, \"signer\": \"%s\"}".formatted(end, signer);
    var body = ("{\"turns\": [" + window + "]}").getBytes(UTF_8);
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    servers.add(server);
    return server;
  }

  private static void publish(
      ConfigurableApplicationContext context, SignedCommitment signed, int list) {
    api(context).publish(CHAIN, Promises.publication(signed, list));
  }

  private static HealthReport readiness(ConfigurableApplicationContext context) {
    return Objects.requireNonNull(
        RunningService.of(context).health("readiness").components().get("preconfirmation"));
  }

  private static RawHttp raw(ConfigurableApplicationContext context) {
    return RunningService.of(context).raw();
  }

  private static GatewayApi api(ConfigurableApplicationContext context) {
    return RunningService.of(context).client().gateway();
  }

  private static GatewayNode bean(ConfigurableApplicationContext context) {
    return context.getBean(GatewayNode.class);
  }

  private static boolean isMeshed(ConfigurableApplicationContext context, String topic) {
    var host = bean(context).node().orElseThrow().host();
    var mesh = host.gossip().stats().toCompletableFuture().join().mesh();
    return mesh.containsKey(topic) && !mesh.get(topic).isEmpty();
  }

  private static long head(ConfigurableApplicationContext context) {
    return sdk(context).head().blockNumber().saturated();
  }

  private static PreconfirmationSdk sdk(ConfigurableApplicationContext context) {
    return Objects.requireNonNull(bean(context).chains().get(CHAIN));
  }

  private static void eventually(String what, BooleanSupplier condition) {
    await(what)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(60))
        .until(condition::getAsBoolean);
  }
}
