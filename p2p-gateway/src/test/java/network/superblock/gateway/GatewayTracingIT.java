package network.superblock.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.libp2p.HostConfig;
import network.superblock.libp2p.Libp2pHost;
import network.superblock.libp2p.peer.Identity;
import network.superblock.preconfirmation.api.MessageId;
import network.superblock.preconfirmation.ssz.HeadRequest;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.SharedPostgres;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A gateway sends its spans to a collector by OTLP. */
@Timeout(300)
@Tag("acceptance")
class GatewayTracingIT {

  private final List<String> received = new CopyOnWriteArrayList<>();
  private HttpServer collector;

  @BeforeEach
  void listen() throws IOException {
    collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/",
        exchange -> {
          try (exchange) {
            received.add(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
            exchange.sendResponseHeaders(200, -1);
          }
        });
    collector.start();
  }

  @AfterEach
  void stop() {
    collector.stop(0);
  }

  @Test
  void exportsSpansOfGossipAndOfPeersRequestsButNoneOfHttp(@TempDir Path directory) {
    var database = SharedPostgres.databaseOf(GatewayTracingIT.class);
    var settings = GatewaySettings.of(database, directory.resolve("gateway.key"), List.of());
    settings.put(
        "management.opentelemetry.tracing.export.otlp.endpoint",
        "http://127.0.0.1:" + collector.getAddress().getPort());
    var loopback = HostConfig.listeningOn("/ip4/127.0.0.1/tcp/0");
    try (var context =
            ServiceApplication.start(GatewayApplication.class, GatewayApplication.NAME, settings);
        var peer = Libp2pHost.start(loopback, Identity.generate(), InstantSource.system())) {
      var gateway = context.getBean(GatewayNode.class);
      longWait().until(() -> !gateway.chains().isEmpty());
      var sdk = Objects.requireNonNull(gateway.chains().get(GatewaySettings.CHAIN));
      var protocols = sdk.config().protocols();
      var host = gateway.node().orElseThrow().host();
      var api = RunningService.of(context).client().gateway();
      assertThat(api.head(GatewaySettings.CHAIN).blockNumber()).isZero();
      peer.dial(host.addresses().getFirst()).toCompletableFuture().join();

      peer.request(host.peerId(), protocols.head(), new HeadRequest().encode())
          .toCompletableFuture()
          .join();
      awaitExport(
          "p2p.request",
          attribute("peer", peer.peerId()),
          attribute("protocol", "get_head"),
          attribute("outcome", "served"));

      var topic = protocols.txListTopic();
      var garbage = ByteString.copyFromUtf8("garbage");
      longWait()
          .until(
              () -> peer.gossip().publish(topic, garbage).toCompletableFuture().join(),
              sent -> !sent.recipients().isEmpty());
      awaitExport(
          "p2p.message",
          attribute("peer", peer.peerId()),
          attribute("topic", "rawTxLists"),
          attribute("hash", MessageId.of(topic, garbage)),
          attribute("deduplication", "new"),
          attribute("outcome", "invalid"),
          attribute("reason", "decode"),
          attribute("verdict", "reject"));
    }
    assertThat(received).noneMatch(batch -> batch.contains("/api/v1"));
  }

  private void awaitExport(String... parts) {
    longWait()
        .untilAsserted(
            () -> assertThat(received).anySatisfy(batch -> assertThat(batch).contains(parts)));
  }

  /** In protobuf a key is followed by field 2, which holds a short text as its field 1. */
  private static String attribute(String key, Object value) {
    var text = value.toString();
    return "%s%c%c%c%c%s".formatted(key, 0x12, text.length() + 2, 0x0a, text.length(), text);
  }

  private static ConditionFactory longWait() {
    return await().pollInSameThread().atMost(Duration.ofSeconds(60));
  }
}
