package network.superblock.clients.jsonrpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.web3j.protocol.core.DefaultBlockParameterName.FINALIZED;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.jsonrpc.JsonRpcClient.Call;
import network.superblock.jsonrpc.UnauthorizedException;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.web3j.protocol.Web3j;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(120)
class JsonRpcClientTest {

  private record StubResponse(int status, String body) {}

  private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private HttpServer server;
  private volatile Function<JsonNode, StubResponse> node = request -> ok(request, "\"0x1\"");

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
    threads.shutdownNow();
  }

  @Test
  void callsAMethod() {
    assertThat(client().call("eth_getBalance", "0x1", true).asString()).isEqualTo("0x1");
    assertThat(requests.getFirst().toString())
        .isEqualTo(
            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"eth_getBalance\",\"params\":[\"0x1\",true]}");
  }

  @Test
  void callsAStandardMethodWithWeb3jsTypes() {
    node = request -> ok(request, "\"0x2a\"");

    var response = client().call(web3 -> web3.ethGetBalance("0x1", FINALIZED));

    assertThat(response.getBalance()).isEqualTo(42);
    assertThat(requests.getFirst().get("params")).hasToString("[\"0x1\",\"finalized\"]");
  }

  @Test
  void refusesAResultOfAnotherType() {
    node = request -> ok(request, "{}");

    assertThatThrownBy(() -> client().call(Web3j::ethChainId))
        .isInstanceOf(MalformedResponseException.class);
  }

  @Test
  void makesOneAttemptWithoutAGuard() {
    node = _ -> new StubResponse(503, "busy");

    assertThatThrownBy(() -> JsonRpcClient.of(url()).call("eth_call"))
        .isInstanceOf(UncheckedIOException.class);
    assertThat(requests).hasSize(1);
  }

  @Test
  void givesNullAsANode() {
    node = request -> ok(request, "null");
    assertThat(client().call("eth_getBlockByNumber", "0x9", false).isNull()).isTrue();
  }

  @Test
  void givesTheNodesOwnErrorWhateverTheStatus() {
    for (var status : List.of(200, 400)) {
      node =
          request ->
              new StubResponse(
                  status,
                  "{\"jsonrpc\":\"2.0\",\"id\":%d,\"error\":{\"code\":3,\"message\":\"reverted\",\"data\":\"0x08\"}}"
                      .formatted(request.get("id").asLong()));
      assertThatThrownBy(() -> client().call("eth_call"))
          .isInstanceOfSatisfying(
              JsonRpcException.class,
              error -> {
                assertThat(error.code()).isEqualTo(3);
                assertThat(error.nodeMessage()).isEqualTo("reverted");
                assertThat(error.data()).isEqualTo("0x08");
              });
    }
    assertThat(requests).hasSize(2);
  }

  @Test
  void saysThatTheNodeDoesNotLetItInWithoutAskingAgain() {
    node = _ -> new StubResponse(401, "missing token\n");
    assertThatThrownBy(() -> client().call("eth_call"))
        .isInstanceOf(UnavailableException.class)
        .cause()
        .isInstanceOf(UnauthorizedException.class)
        .hasMessage("missing token");
    assertThat(requests).hasSize(1);
  }

  @Test
  void refusesWhatIsNoResponse() {
    for (var body : List.of("", "<html>", "{}", "{\"id\":99,\"result\":1}", "7")) {
      node = _ -> new StubResponse(200, body);
      assertThatThrownBy(() -> client().call("eth_call"))
          .as(body)
          .isInstanceOf(MalformedResponseException.class);
    }
  }

  @Test
  void matchesTheResponsesOfABatchByTheirIds() {
    node =
        batch ->
            new StubResponse(
                200, "[" + numbered(batch.get(1)) + "," + numbered(batch.get(0)) + "]");
    var calls = List.of(Call.of("eth_getCode", "0xa"), Call.of("eth_getBalance", "0xb"));
    assertThat(client().callAll(calls))
        .extracting(JsonNode::asString)
        .containsExactly("eth_getCode", "eth_getBalance");
    assertThat(requests).hasSize(1);
  }

  @Test
  void failsABatchByTheErrorOfOneCallOrOfAll() {
    var calls = List.of(Call.of("eth_getCode", "0xa"), Call.of("eth_getBalance", "0xb"));
    var error = "{\"jsonrpc\":\"2.0\",\"id\":%s,\"error\":{\"code\":-32005,\"message\":\"no\"}}";
    for (var response :
        List.<Function<JsonNode, String>>of(
            batch ->
                "[" + numbered(batch.get(0)) + "," + error.formatted(batch.get(1).get("id")) + "]",
            _ -> error.formatted("null"))) {
      node = batch -> new StubResponse(200, response.apply(batch));
      assertThatThrownBy(() -> client().callAll(calls)).isInstanceOf(JsonRpcException.class);
    }
    node = batch -> new StubResponse(200, "[" + numbered(batch.get(0)) + "]");
    assertThatThrownBy(() -> client().callAll(calls))
        .isInstanceOf(MalformedResponseException.class);
  }

  @Test
  void readsNoMoreThanIsReasonable() {
    node = request -> ok(request, "\"" + "x".repeat(2 << 20) + "\"");
    var client = new JsonRpcClient(url(), Duration.ofMinutes(1), 1 << 20, TestNodes.guard());
    assertThatThrownBy(() -> client.call("eth_call"))
        .isInstanceOf(MalformedResponseException.class);
    assertThatThrownBy(() -> client.forward("eth_call")).hasMessageContaining("request less data");
  }

  @Test
  void repeatsACallThatMayBeRepeated() {
    node = request -> requests.size() < 3 ? new StubResponse(503, "busy") : ok(request, "7");
    assertThat(client().call("eth_call").asInt()).isEqualTo(7);
    assertThat(requests).hasSize(3);
  }

  @Test
  void makesACallOnceThatMustNotBeRepeated() {
    node = _ -> new StubResponse(503, "busy");
    assertThatThrownBy(() -> client().callOnce("eth_sendRawTransaction", "0x02"))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("node does not respond");
    assertThat(requests).hasSize(1);
  }

  @Test
  void endsACallInTime() {
    var never = new CountDownLatch(1);
    node =
        request -> {
          awaitQuietly(never);
          return ok(request, "1");
        };
    var client = TestNodes.client(url(), Duration.ofMillis(100));
    assertThatThrownBy(() -> client.callOnce("eth_call"))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("slower than the settings allow");
    never.countDown();
  }

  @Test
  void callersWhoHangUpDoNotCutOthersOffTheNode() throws InterruptedException {
    var never = new CountDownLatch(1);
    node =
        request -> {
          if (request.get("method").asString().equals("slow")) {
            awaitQuietly(never);
          }
          return ok(request, "1");
        };
    var client = TestNodes.client(url(), Duration.ofMinutes(1));

    for (var i = 1; i <= 6; i++) {
      var ended = new CountDownLatch(1);
      var call =
          JsonRpcThreads.SCHEDULER.schedule(() -> {
            if (catchThrowable(() -> client.call("slow")) != null) {
              ended.countDown();
            }
          });
      var asked = i;
      await().forever().until(() -> requests.size() == asked);
      call.dispose();
      ended.await();
    }

    assertThat(client.call("eth_call").asInt()).isEqualTo(1);
  }

  @Test
  void leavesANodeAloneThatIsAwayAndFindsItWhenItIsBack() {
    var client = client();
    node = _ -> new StubResponse(503, "busy");
    for (var i = 0; i < 3; i++) {
      assertThatThrownBy(() -> client.call("eth_call")).isInstanceOf(UnavailableException.class);
    }
    var asked = requests.size();
    assertThat(asked).isLessThan(9);
    node = request -> ok(request, "1");
    await()
        .forever()
        .ignoreException(UnavailableException.class)
        .until(() -> client.call("eth_call").asInt() == 1);
  }

  @Test
  void keepsTheNodesWordsWhileItIsLeftAlone() {
    var client = client();
    node = _ -> new StubResponse(403, "invalid host specified\n");

    for (var i = 0; i < 4; i++) {
      assertThat(Failures.describe(catchThrowable(() -> client.call("eth_call"))))
          .contains("HTTP status 403: invalid host specified", "--http.vhosts");
    }

    assertThatThrownBy(() -> client.call("eth_call"))
        .hasMessageContainingAll("calls to it are paused", "invalid host specified");
  }

  @Test
  void repeatsNeitherALongErrorPageNorTheKeyInItsAddress() {
    node =
        _ ->
            new StubResponse(
                403, "secret-in-path and secret-in-query\nare blocked" + "!".repeat(999));
    var client = TestNodes.client(url().resolve("/v2/secret-in-path?key=secret-in-query"));

    assertThat(catchThrowable(() -> client.callOnce("eth_call")).getMessage())
        .contains("HTTP status 403: ... and ... are blocked")
        .doesNotContain("vhosts")
        .hasSizeLessThan(200);
  }

  private JsonRpcClient client() {
    return TestNodes.client(url());
  }

  private URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** A response that gives the method back. */
  private static String numbered(JsonNode request) {
    return "{\"jsonrpc\":\"2.0\",\"id\":%d,\"result\":%s}"
        .formatted(request.get("id").asLong(), request.get("method"));
  }

  private static StubResponse ok(JsonNode request, String result) {
    return new StubResponse(
        200,
        "{\"jsonrpc\":\"2.0\",\"id\":%d,\"result\":%s}"
            .formatted(request.get("id").asLong(), result));
  }

  private void serve(HttpExchange exchange) throws IOException {
    var request = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
    requests.add(request);
    var response = node.apply(request);
    var body = response.body().getBytes(UTF_8);
    exchange.getResponseHeaders().add("content-type", "application/json");
    exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
