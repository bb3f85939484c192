package network.superblock.acceptance.crash;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.bench.attacks.Flood;
import network.superblock.bench.attacks.Flood.Reply;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/**
 * One address floods every operation of the OpenAPI document and every JSON-RPC route. Each service
 * is a process with less memory than the Helm chart gives it, and exits if that runs out.
 */
@Timeout(400)
@WholeNetwork
class AdmissionIT {

  private static final String GREEDY = "127.0.6.1";
  private static final String SLOW = "127.0.6.2";
  private static final String OTHER = "127.0.6.3";

  private static final int TOO_LARGE = 6 << 20;
  private static final int FEEDS_PER_CALLER = 32;

  /** Once parsed, this takes over 8 MiB, so that only five fit into a caller's 48 MiB. */
  private static final byte[] DENSE = "[".repeat(128 << 10).getBytes(UTF_8);

  private record Route(URI server, String method, String path, boolean isFeed) {

    String request() {
      return method + " " + path;
    }
  }

  private final ProcessDevnet network;
  private final URI console;

  AdmissionIT(ProcessDevnet network) {
    this.network = network;
    this.console = network.devnet().endpoints().console();
  }

  @Test
  void everyRouteRefusesSlowLargeAndNumerousRequestsWhileXtsCommit() throws IOException {
    var routes = routes();
    var processes = processes();
    assertThat(routes).hasSizeGreaterThan(50).anyMatch(Route::isFeed);
    var slow = new ArrayList<Flood>();
    try {
      var late = new ArrayList<CompletableFuture<Reply>>();
      for (var route : routes) {
        slow.add(new Flood(route.server(), SLOW));
        late.add(slow.getLast().begin(route.request(), 2, new byte[1]));
      }
      for (var route : routes) {
        refusesLargeAndNumerousBodies(route);
        if (route.isFeed()) {
          refusesNumerousStreams(route);
        } else if (route.method().equals("GET")) {
          queuesNumerousReads(route);
        }
      }
      commitsBesideUnfinishedPosts(console);
      commitsBesideUnfinishedPosts(network.devnet().endpoints().xtQueueService());
      for (var i = 0; i < routes.size(); i++) {
        assertRefusal(routes.get(i), late.get(i).join(), 408, "request-timeout");
        assertThat(late.get(i).join().problem()).contains("did not arrive within 30 seconds");
      }
    } finally {
      for (var flood : slow) {
        flood.close();
      }
    }
    assertThat(processes()).as("no service has restarted").isEqualTo(processes);
  }

  @Test
  void aWalletGetsAnEstimateForALargeContractCreation() {
    var call =
        """
        {"jsonrpc":"2.0","id":1,"method":"eth_estimateGas","params":[{"data":"0x%s"}]}
        """
            .formatted("00".repeat(40_000));

    var response = new RawHttp(console).post("/wallet/" + A, call);

    assertThat(response.json().has("result")).as("%s", response).isTrue();
  }

  private static void refusesLargeAndNumerousBodies(Route route) throws IOException {
    try (var flood = new Flood(route.server(), GREEDY)) {
      var large = flood.begin(route.request(), TOO_LARGE, new byte[0]).join();
      assertRefusal(route, large, 413, "body-too-large");
      var posts = times(8, () -> flood.begin(route.request(), DENSE.length + 1, DENSE));
      assertLimited(route, posts, 3);
    }
  }

  /** Reads need no refusal while they are served quickly, but none may fail. */
  private static void queuesNumerousReads(Route route) throws IOException {
    try (var flood = new Flood(route.server(), OTHER)) {
      assertThat(times(32, () -> flood.get(route.path())))
          .map(CompletableFuture::join)
          .as("%s", route)
          .allMatch(reply -> reply.status() < 500);
    }
  }

  private void refusesNumerousStreams(Route route) throws IOException {
    try (var flood = new Flood(route.server(), GREEDY);
        var other = new Flood(route.server(), OTHER)) {
      var replay = route.path().equals("/api/v1/events") ? "slot-service=0" : "0";
      var streams =
          times(FEEDS_PER_CALLER + 8, () -> flood.get(route.path(), "Last-Event-ID: " + replay))
              .stream()
              .map(CompletableFuture::join)
              .filter(reply -> reply.status() != 200)
              .toList();
      assertThat(streams)
          .as("%s", route)
          .hasSizeBetween(8, FEEDS_PER_CALLER + 7)
          .allSatisfy(reply -> assertRefusal(route, reply, 429, "rate-limited"));
      assertThat(other.get(route.path()).join().status()).as("%s", route).isEqualTo(200);
      if (route.path().equals("/api/v1/xts/events")) {
        commitAnXt();
      }
    }
  }

  private void commitsBesideUnfinishedPosts(URI server) throws IOException {
    var route = new Route(server, "POST", "/api/v1/xts", false);
    var body = new byte[500_000];
    try (var flood = new Flood(server, GREEDY)) {
      var posts = times(900, () -> flood.begin(route.request(), body.length + 1, body));
      assertLimited(route, posts, 850);
      commitAnXt();
    }
  }

  private void commitAnXt() {
    var client = network.console();
    client.waitFor(client.submit(network.signPingPong(), LIMIT), StatusName.INCLUDED, LIMIT);
  }

  /** Waits for refusals, which must come before the deadline would end the requests with 400. */
  private static void assertLimited(Route route, List<CompletableFuture<Reply>> sent, int count) {
    Await.within(LIMIT)
        .until(
            () -> sent.stream().filter(CompletableFuture::isDone).toList(),
            done -> done.size() >= count)
        .stream()
        .map(CompletableFuture::join)
        .sorted((one, other) -> other.status() - one.status())
        .limit(count)
        .forEach(reply -> assertRefusal(route, reply, 429, "rate-limited"));
  }

  private static void assertRefusal(Route route, Reply reply, int status, String type) {
    assertThat(reply.status()).as("%s: %s", route, reply).isEqualTo(status);
    assertThat(reply.problem()).as("%s", route).contains(":" + type + "\"");
  }

  private static <T> List<T> times(int count, Supplier<T> request) {
    return Stream.generate(request).limit(count).toList();
  }

  /** Lists the console's routes, and the JSON-RPC routes that an Ingress may expose directly. */
  private List<Route> routes() {
    var at = network.devnet().endpoints();
    var routes = new ArrayList<Route>();
    var document = new RawHttp(console).get("/api/v1/openapi.json").json();
    for (var path : document.get("paths").properties()) {
      for (var operation : path.getValue().properties()) {
        if (operation.getValue().has("operationId")) {
          var isFeed =
              operation.getValue().at("/responses/200/content").has("text/event-stream")
                  && !path.getKey().contains("Id}/events");
          var method = operation.getKey().toUpperCase(Locale.ROOT);
          routes.add(new Route(console, method, fill(path), isFeed));
        }
      }
    }
    routes.add(new Route(console, "POST", "/wallet/" + A, false));
    routes.add(new Route(at.relayerService(), "POST", "/wallet/" + A, false));
    at.sequencers().values().forEach(url -> routes.add(new Route(url, "POST", "/", false)));
    return routes;
  }

  /** Fills a path's parameters: the service and the chain with real ones, others with a hash. */
  private static String fill(Map.Entry<String, JsonNode> path) {
    return path.getKey()
        .replace("{service}", path.getValue().at("/parameters/0/schema/enum/0").asString(""))
        .replace("{chainId}", A.toString())
        .replaceAll("\\{\\w+}", "0x" + "ab".repeat(32));
  }

  private List<ProcessHandle> processes() {
    return Stream.of("console", "xt-queue-service", "block-store-service", "relayer-service")
        .map(network::process)
        .toList();
  }
}
