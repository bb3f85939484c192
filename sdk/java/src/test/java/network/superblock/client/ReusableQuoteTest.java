package network.superblock.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.CANCELLED;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.PreparedXt.PreparedTransaction;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.XtQuote;
import network.superblock.contracts.CallRouterContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays a queue whose xTs end as each test says. */
@Timeout(120)
class ReusableQuoteTest {

  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);
  private static final Address MAILBOX = Address.fromHex("a1".repeat(20));
  private static final Address APP = Address.fromHex("a2".repeat(20));
  private static final Bytes DATA = Bytes.fromHex("12345678");
  private static final SigningKey KEY = SigningKey.fromHex("46".repeat(32));
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final UnsignedXt CALLS =
      UnsignedXt.of(A, UnsignedCall.of(KEY.address(), APP, DATA));
  private static final XtSigner SIGNER =
      new XtSigner(MAILBOX, List.of(KEY), InstantSource.fixed(NOW));

  /** The queue's actions so far: "simulate", "reuse", "requote" or "submit". */
  private final List<String> steps = new CopyOnWriteArrayList<>();

  private final Queue<StatusName> endings = new ConcurrentLinkedQueue<>();
  private volatile StatusName ending = INCLUDED;
  private volatile long nonceAfterAbort;
  private volatile String cause = "EXECUTION_FAILED";
  private final List<String> submitted = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final SuperblockClient client;
  private final ReusableQuote quote;

  ReusableQuoteTest() throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = HttpServer.create(address, 0, "/", this::serve);
    server.start();
    var url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    client = new SuperblockClient(url);
    quote = new ReusableQuote(client);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void onlyTheFirstCallsAreSimulated() {
    quote.sendAndWait(CALLS, SIGNER);
    quote.sendAndWait(CALLS, SIGNER);
    quote.sendAndWait(CALLS, SIGNER);

    assertThat(steps).containsExactly("simulate", "submit", "reuse", "submit", "reuse", "submit");
  }

  @ParameterizedTest
  @EnumSource(names = {"ABORTED", "EXPIRED"})
  void anXtFromAQuoteThatFailsIsQuotedAndSentOnceMore(StatusName failure) {
    quote.simulate(CALLS);
    endings.add(failure);
    nonceAfterAbort = 1;

    assertThat(quote.sendAndWait(CALLS, SIGNER).status()).isEqualTo(INCLUDED);

    assertThat(steps).containsExactly("simulate", "reuse", "submit", "requote", "submit");
  }

  @Test
  void nothingIsSignedAgainIfItWasSimulatedOrCancelled() {
    endings.addAll(List.of(ABORTED, CANCELLED));

    for (var i = 0; i < 2; i++) {
      assertThatExceptionOfType(XtException.Ended.class)
          .isThrownBy(() -> quote.sendAndWait(CALLS, SIGNER));
    }

    assertThat(steps).containsExactly("simulate", "submit", "reuse", "submit");
  }

  @Test
  void aSimulatedXtWhoseMessagesHaveChangedIsPreparedOnceMore() {
    cause = "MESSAGE_MISSING";
    endings.addAll(List.of(ABORTED, INCLUDED, ABORTED, ABORTED));

    assertThat(client.sendAndWait(CALLS, SIGNER).status()).isEqualTo(INCLUDED);
    assertThatExceptionOfType(XtException.Ended.class)
        .isThrownBy(() -> client.sendAndWait(CALLS, SIGNER));

    assertThat(submitted).hasSize(4).doesNotHaveDuplicates();
  }

  @Test
  void equalCallsThatArePreparedAlikeBecomeDifferentXts() {
    for (var i = 0; i < 2; i++) {
      quote.sendAndWait(CALLS, SIGNER);
      client.sendAndWait(CALLS, SIGNER);
      client.send(CALLS, SIGNER);
    }

    assertThat(submitted).hasSize(6).doesNotHaveDuplicates();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      var body = exchange.getRequestBody().readAllBytes();
      String response;
      if (path.endsWith("/prepare")) {
        var hasQuote = ApiJson.MAPPER.readValue(body, UnsignedXt.class).quote() != null;
        var simulates = "simulate=true".equals(exchange.getRequestURI().getQuery());
        steps.add(!hasQuote ? "simulate" : simulates ? "requote" : "reuse");
        response = ApiJson.MAPPER.writeValueAsString(prepared(steps.getLast()));
      } else {
        if (path.endsWith("/xts")) {
          steps.add("submit");
          submitted.add(new String(body, UTF_8));
          ending = endings.isEmpty() ? INCLUDED : requireNonNull(endings.poll());
        }
        response = path.endsWith("/events") ? "id:1\ndata:" + event() + "\n\n" : report();
      }
      var type = path.endsWith("/events") ? "text/event-stream" : "application/json";
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(response.getBytes(UTF_8));
    }
  }

  private String event() {
    return "{'id': 1, 'xtId': '%s', 'at': 0, 'event': '%s', 'status': '%s', 'final': false}"
        .formatted(Hash32.ZERO, ending, ending)
        .replace('\'', '"');
  }

  private String report() {
    return """
    {"xtId": "%s", "bindingHash": "%s", "status": "%s", "final": false, "chains": [],
     "signers": [], "attempts": 1, "queuedAt": 0, "deadline": 0,
     "reason": {"kind": "VOTED_DOWN", "summary": "", "cause": "%s"}}
    """
        .formatted(Hash32.ZERO, Hash32.ZERO, ending, cause);
  }

  private PreparedXt prepared(String step) {
    var nonce = step.equals("requote") ? nonceAfterAbort : 0;
    var router = CallRouterContract.address(MAILBOX);
    var all =
        List.of(
            unsigned(A, nonce, APP, DATA),
            unsigned(B, nonce, router, CallRouterContract.serve(List.of(A))));
    var binding = XtBinding.of(new NetworkId("test"), NOW, all);
    var gas = new XtQuote.QuotedGas(90_000, 60_000);
    var onB = new XtQuote.AddedLeg(B, List.of(A), null, List.of(), gas);
    var measured =
        new XtQuote(A, List.of(XtQuote.QuotedCall.of(APP, DATA, gas)), List.of(), List.of(onB));
    var reuses = step.equals("reuse");
    return new PreparedXt(
        true,
        null,
        new PreparedXt.Binding("test", binding.hash(), NOW.getEpochSecond()),
        all.stream().map(ReusableQuoteTest::legOf).toList(),
        List.of(),
        reuses ? null : measured,
        reuses);
  }

  private static XtBinding.Unsigned unsigned(ChainId chain, long nonce, Address to, Bytes data) {
    var body = Transaction.call(nonce, 90_000, Wei.of(2), Wei.of(1), to, data);
    return new XtBinding.Unsigned(chain, KEY.address(), body);
  }

  private static PreparedLeg legOf(XtBinding.Unsigned it) {
    var transaction =
        PreparedTransaction.of(it.chain(), it.sender(), it.body(), PreparedXt.Format.STANDARD);
    return new PreparedLeg(it.chain(), List.of(transaction), List.of());
  }
}
