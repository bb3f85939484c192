package network.superblock.bench.rollups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.COMMITTED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.api.ApiJson;
import network.superblock.api.Problem;
import network.superblock.api.order.RelayedOrder;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.LegReport;
import network.superblock.api.xt.XtReason;
import network.superblock.client.SuperblockClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class OrderSenderTest {

  private static final ChainId CHAIN = new ChainId(77777);
  private static final Address ANY = Accounts.owner().address();
  private static final SwapApp APP = new SwapApp(CHAIN, ANY, ANY, CHAIN, ANY, ANY);
  private static final SignedOrder ORDER =
      new SwapUser(Accounts.owner().signingKey(), APP, ANY).nextOrder();
  private static final XtId FIRST = new XtId(AbiWord.of(1));
  private static final XtId SECOND = new XtId(AbiWord.of(2));
  private static final List<LegReport> RESULTS = List.of(new LegReport(CHAIN, List.of()));
  private static final XtReason REVERTED =
      new XtReason(
          XtReason.Kind.VOTED_DOWN,
          "0xab1 reverted",
          List.of(),
          VoteRefusal.Cause.EXECUTION_FAILED,
          null,
          null,
          null,
          null,
          null,
          null);

  private record Answer(int status, String type, String body, boolean staysOpen) {}

  private final Queue<Answer> script = new ConcurrentLinkedQueue<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final OrderSender sender;

  OrderSenderTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress("localhost", 0), 0, "/", this::answer);
    server.start();
    var network = URI.create("http://localhost:" + server.getAddress().getPort());
    sender = new OrderSender(new SuperblockClient(network), Duration.ZERO);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void itWaitsForTheResultsIfTheCommitHasNone() throws Exception {
    relays(FIRST);
    streams(
        event(FIRST, QUEUED, null)
            + event(FIRST, COMMITTED, List.of())
            + event(FIRST, COMMITTED, RESULTS),
        true);

    assertThat(sender.relay(ORDER)).contains(RESULTS);
    assertThat(asked).containsExactly("/api/v1/orders", "/api/v1/xts/" + FIRST + "/events");
    assertThat(sender.takeFailures()).isEmpty();
  }

  @Test
  void itGoesOnAfterABusyRelayerAnAbortAndARefusedOrBrokenStream() throws Exception {
    refuses(503, "relayer-busy", "All 64 keys are in use");
    refuses(503, "relayer-busy", "All 65 keys are in use");
    relays(FIRST);
    streams(event(FIRST, ABORTED, null), true);
    relays(SECOND);
    refuses(404, "not-found", "No such xT");
    relays(SECOND);
    streams(event(SECOND, QUEUED, null), false);
    streams(event(SECOND, COMMITTED, RESULTS), true);

    assertThat(sender.relay(ORDER)).isPresent();
    assertThat(sender.takeFailures())
        .containsOnly(
            entry("refused with 503 relayer-busy: All # keys are in use", 2),
            entry("xT ABORTED: # reverted", 1),
            entry("no event stream: No such xT", 1));
    assertThat(sender.takeFailures()).isEmpty();
  }

  @Test
  void itGivesUpAnOrderThatTheRelayerDrops() throws Exception {
    refuses(422, "would-fail", "It reverts");

    assertThat(sender.relay(ORDER)).isEmpty();
    assertThat(sender.takeFailures())
        .containsOnly(entry("refused with 422 would-fail: It reverts", 1));
  }

  private void refuses(int status, String problem, String detail) {
    answers(
        status, new Problem(Problem.TYPE_PREFIX + problem, "", status, detail, null, null, null));
  }

  private void relays(XtId xt) {
    answers(202, new RelayedOrder(xt));
  }

  private void answers(int status, Object body) {
    script.add(
        new Answer(status, "application/json", ApiJson.MAPPER.writeValueAsString(body), false));
  }

  private void streams(String events, boolean staysOpen) {
    script.add(new Answer(200, "text/event-stream", ":connected\n\n" + events, staysOpen));
  }

  private static String event(XtId xt, StatusName status, @Nullable List<LegReport> results) {
    var reason = status == ABORTED ? REVERTED : null;
    var event =
        new EventReport(
            1,
            xt,
            Instant.EPOCH,
            status.name(),
            status,
            null,
            null,
            null,
            null,
            null,
            status.hasEnded(),
            reason,
            results);
    return "data:" + ApiJson.MAPPER.writeValueAsString(event) + "\n\n";
  }

  private void answer(HttpExchange exchange) throws IOException {
    asked.add(exchange.getRequestURI().getPath());
    var answer = script.remove();
    exchange.getResponseHeaders().set("Content-Type", answer.type());
    exchange.sendResponseHeaders(answer.status(), 0);
    exchange.getResponseBody().write(answer.body().getBytes(UTF_8));
    exchange.getResponseBody().flush();
    if (!answer.staysOpen()) {
      exchange.close();
    }
  }
}
