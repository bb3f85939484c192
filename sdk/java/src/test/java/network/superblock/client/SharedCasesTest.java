package network.superblock.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import network.superblock.api.ApiJson;
import network.superblock.api.Problem;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Runs the cases that the TypeScript SDK must pass too. sdk/cases/README.md describes them. */
@Timeout(120)
class SharedCasesTest {

  private final Queue<String> script = new ConcurrentLinkedQueue<>();
  private final Set<String> posted = ConcurrentHashMap.newKeySet();
  private final HttpServer server;
  private final SuperblockClient client;
  private volatile Thread caller = Thread.currentThread();
  private volatile String rollup = "";
  private volatile boolean waits;

  SharedCasesTest() throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = HttpServer.create(address, 0, "/", this::serve);
    server.start();
    var url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    client = new SuperblockClient(url).withClock(new SuperblockClientTest.InstantPauses());
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  static Stream<Arguments> cases() {
    return ApiJson.MAPPER
        .readTree(Path.of("../cases/sending.json"))
        .valueStream()
        .flatMap(it ->
            (it.has("call") ? List.of(it.path("call").asString()) : List.of("xt", "order"))
                .stream().map(call -> Arguments.of(call, it.path("name").asString(), it)));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("cases")
  void aCallReportsWhatItKnows(String call, String name, JsonNode data) {
    caller = Thread.currentThread();
    rollup = data.path("rollup").asString("");
    waits = call.equals("wait");
    if (data.has("isClosed")) {
      server.stop(0);
    }

    var reported = outcomeOf(call, data.path("responses"));
    if (data.has("resumed")) {
      reported = outcomeOf(call, data.path("resumed"));
    }

    var outcome = data.path("outcome").asString();
    var staysValid = call.equals("order") && !data.has("call") && outcome.equals("refused");
    assertThat(reported).as(name).isEqualTo(staysValid ? "still-valid" : outcome);
    assertThat(posted).hasSizeLessThanOrEqualTo(1);
  }

  private String outcomeOf(String call, JsonNode responses) {
    responses.forEach(it -> script.add(it.asString()));
    var outcome = outcomeOf(call);
    var _ = Thread.interrupted();
    assertThat(script).isEmpty();
    return outcome;
  }

  private String outcomeOf(String call) {
    try {
      switch (call) {
        case "xt" -> client.submit(SuperblockClientTest.SIGNED);
        case "order" -> client.relay(SuperblockClientTest.ORDER);
        default ->
            client.submitAndWait(
                SuperblockClientTest.SIGNED, StatusName.INCLUDED, SuperblockClient.NO_TIMEOUT);
      }
      return "accepted";
    } catch (ApiException.OrderRefused _) {
      return "still-valid";
    } catch (ApiException.Refused _) {
      return "refused";
    } catch (ApiException.Unreachable _) {
      return "unsent";
    } catch (XtException.NonceUsed _) {
      return "nonce-used";
    } catch (XtException.TimedOut _) {
      return "open";
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    var path = exchange.getRequestURI().getPath();
    var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    var isPost = exchange.getRequestMethod().equals("POST");
    if (path.startsWith("/rpc/")) {
      respond(exchange, 200, rpcResponse(ApiJson.MAPPER.readTree(body)));
      return;
    }
    if (isPost) {
      posted.add(body);
    }
    var next = isPost && waits ? "accepted" : requireNonNullElse(script.poll(), "none");
    switch (next) {
      case "accepted" -> SuperblockClientTest.accepted(SuperblockClientTest.XT).handle(exchange);
      case "lost" -> exchange.close();
      case "garbled" -> respond(exchange, 200, "{'xtI");
      case "none" -> {
        if (isPost) {
          caller.interrupt();
        } else if (path.endsWith("/events")) {
          var event = SuperblockClientTest.event(1, StatusName.INCLUDED);
          SuperblockClientTest.whole(200, "text/event-stream", event).handle(exchange);
        } else {
          SuperblockClientTest.report(StatusName.INCLUDED).handle(exchange);
        }
      }
      default -> refuse(exchange, next.split(" ", -1));
    }
  }

  private static void refuse(HttpExchange exchange, String[] words) throws IOException {
    if (words.length > 2) {
      exchange.getResponseHeaders().set("Retry-After", words[2]);
    }
    var body =
        words.length == 1
            ? "<h1>Not now</h1>"
            : "{'type': '%s', 'title': 'No', 'status': %s, 'detail': 'No'}"
                .formatted(Problem.TYPE_PREFIX + words[1], words[0]);
    respond(exchange, Integer.parseInt(words[0]), body);
  }

  /** Plays the rollup of an order whose deadline is at second 1. */
  private String rpcResponse(JsonNode request) {
    var result =
        switch (request.path("method").asString()) {
          case "eth_blockNumber" -> "'0x1'";
          case "eth_call" ->
              "'0x%s'".formatted((rollup.equals("nonce-used") ? "f" : "0").repeat(64));
          default -> "{'timestamp': '0x%d'}".formatted(rollup.equals("expired") ? 2 : 1);
        };
    var outcome =
        rollup.equals("down")
            ? "'error': {'code': -32000, 'message': 'down'}"
            : "'result': " + result;
    return "{'jsonrpc': '2.0', 'id': %s, %s}".formatted(request.path("id"), outcome);
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    SuperblockClientTest.whole(status, "application/json", body).handle(exchange);
  }
}
