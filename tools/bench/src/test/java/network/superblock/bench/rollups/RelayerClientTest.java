package network.superblock.bench.rollups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(30)
class RelayerClientTest {

  private static final JsonNode ORDER = JsonMapper.shared().createObjectNode();
  private static final String RESULTS = "[{\"chainId\":77777}]";
  private static final String COMMITTED = "{\"status\":\"COMMITTED\",\"results\":" + RESULTS + "}";

  private record Answer(int status, String body, boolean staysOpen) {}

  private final Queue<Answer> script = new ConcurrentLinkedQueue<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final RelayerClient client;

  RelayerClientTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress("localhost", 0), 0, "/", this::answer);
    server.start();
    var network = URI.create("http://localhost:" + server.getAddress().getPort());
    client = new RelayerClient(network, Duration.ZERO);
  }

  @AfterEach
  void stop() {
    client.close();
    server.stop(0);
  }

  @Test
  void itWaitsForTheResultsIfTheCommitHasNone() throws Exception {
    relays("0x01", "{\"status\":\"QUEUED\"}", "{\"status\":\"COMMITTED\"}", COMMITTED);

    assertThat(client.relay(ORDER).map(JsonNode::toString)).contains(RESULTS);
    assertThat(asked).containsExactly("/api/v1/orders", "/api/v1/xts/0x01/events");
    assertThat(client.takeFailures()).isEmpty();
  }

  @Test
  void itPostsAgainAfterABusyRelayerAnAbortOrABrokenStream() throws Exception {
    refuses(503, "relayer-busy", "All 64 keys are in use");
    refuses(503, "relayer-busy", "All 65 keys are in use");
    relays("0x01", "{\"status\":\"ABORTED\",\"reason\":{\"summary\":\"0xab1 reverted\"}}");
    script.add(new Answer(202, "{\"xtId\":\"0x02\"}", false));
    script.add(new Answer(200, "data:{\"status\":\"QUEUED\"}\n\n", false));
    relays("0x02", COMMITTED);

    assertThat(client.relay(ORDER)).isPresent();
    assertThat(client.takeFailures())
        .containsOnly(
            entry("refused with 503 relayer-busy: All # keys are in use", 2),
            entry("xT ABORTED: # reverted", 1),
            entry("the event stream ended early with status 200", 1));
    assertThat(client.takeFailures()).isEmpty();
  }

  @Test
  void itGivesUpAnOrderThatTheRelayerDrops() throws Exception {
    refuses(422, "would-fail", "It reverts");

    assertThat(client.relay(ORDER)).isEmpty();
    assertThat(client.takeFailures())
        .containsOnly(entry("refused with 422 would-fail: It reverts", 1));
  }

  private void refuses(int status, String problem, String detail) {
    var body =
        "{\"type\":\"urn:superblock:problem:%s\",\"detail\":\"%s\"}".formatted(problem, detail);
    script.add(new Answer(status, body, false));
  }

  private void relays(String xt, String... events) {
    script.add(new Answer(202, "{\"xtId\":\"" + xt + "\"}", false));
    var stream = ":connected\n\ndata:" + String.join("\n\nid:1\ndata:", events) + "\n\n";
    script.add(new Answer(200, stream, true));
  }

  private void answer(HttpExchange exchange) throws IOException {
    asked.add(exchange.getRequestURI().getPath());
    var answer = script.remove();
    exchange.sendResponseHeaders(answer.status(), 0);
    exchange.getResponseBody().write(answer.body().getBytes(UTF_8));
    exchange.getResponseBody().flush();
    if (!answer.staysOpen()) {
      exchange.close();
    }
  }
}
