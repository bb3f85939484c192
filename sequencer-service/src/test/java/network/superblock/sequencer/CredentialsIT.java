package network.superblock.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signer;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.protocol.NetworkId;
import network.superblock.service.simulation.QueueToken;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A sequencer lends nobody a right that they do not have. */
@Timeout(180)
@Tag("acceptance")
class CredentialsIT {

  private static final ChainId CHAIN = new ChainId(71_142);
  private static final Sender QUEUE = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "a");
  private static final String AUTHORIZATION = "Authorization";
  private static final String FROM = "X-Forwarded-For";
  private static final int PER_ADDRESS = 20;

  @AutoClose private static TestNetwork network;
  private static RunningSequencer sequencer;
  private static NetworkId networkId;
  private static final List<Headers> submissions = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    network = TestNetwork.start();
    var publisher =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    publisher.createContext(
        "/api/v1/xts",
        exchange -> {
          submissions.add(exchange.getRequestHeaders());
          exchange.getResponseHeaders().set("Content-Type", "application/json");
          exchange.sendResponseHeaders(401, 0);
          exchange.getResponseBody().write("{\"detail\":\"It needs a key\"}".getBytes(UTF_8));
          exchange.close();
        });
    publisher.start();
    network.<AutoCloseable>closing(() -> publisher.stop(0));
    var keys = Files.writeString(directory.resolve("keys"), line("submit") + line("operate"));
    var rollup = network.closing(TestRollup.onAnvil(CHAIN.value(), network.clock()));
    var context =
        RunningSequencer.prepare(network, rollup)
            .set(
                "superblock.sequencer.publisher",
                "http://127.0.0.1:" + publisher.getAddress().getPort())
            .set("superblock.security.keys-file", keys)
            .set("superblock.security.limit.trusted-proxies", 1)
            .set("superblock.security.limit.per-address", PER_ADDRESS)
            .set("superblock.security.limit.period", "1d")
            .start();
    networkId = context.getBean(NetworkId.class);
    sequencer = new RunningSequencer(RunningService.of(context), context::close).awaitReady();
  }

  /** The key's name, its role and the key itself are the same word. */
  private static String line(String role) throws Exception {
    var hash = MessageDigest.getInstance("SHA-256").digest(role.getBytes(UTF_8));
    return "%s %s sha256:%s\n".formatted(role, role, HexFormat.of().formatHex(hash));
  }

  @Test
  void theQueueSeesTheCallersOwnKeyAndAddress() {
    var refusal = call("eth_sendXTransaction", FROM, "10.0.0.1");
    call("eth_sendXTransaction", AUTHORIZATION, "Bearer submit");

    assertThat(refusal.at("/error/message").asString()).contains("needs a key", "/api/v1/xts");
    assertThat(submissions.getFirst().getFirst(AUTHORIZATION)).isNull();
    assertThat(submissions.getFirst().getFirst(FROM)).isEqualTo("10.0.0.1");
    assertThat(submissions.getLast().getFirst(AUTHORIZATION)).isEqualTo("Bearer submit");
  }

  @Test
  void onlyTheQueueAndKeysThatMaySubmitCanSimulate() {
    var key = TestNetwork.keyOf(QUEUE);
    var own = token(CHAIN, key, Duration.ZERO);
    assertThat(maySimulate(AUTHORIZATION, "Bearer submit")).isTrue();
    assertThat(maySimulate(QueueToken.HEADER, own)).isTrue();

    assertThat(maySimulate(FROM, "10.0.0.2")).isFalse();
    assertThat(maySimulate(AUTHORIZATION, "Bearer operate")).isFalse();
    assertThat(
            List.of(
                token(new ChainId(5), key, Duration.ZERO),
                token(CHAIN, TestRollup.ALICE, Duration.ZERO),
                token(CHAIN, key, Duration.ofMinutes(4)),
                own.replace("OFFER", "USER"),
                "OFFER a 1 0x00"))
        .noneMatch(token -> maySimulate(QueueToken.HEADER, token));
  }

  @Test
  void onlyTheQueuesPlannerCanRunABundlesRound() {
    var key = TestNetwork.keyOf(QUEUE);
    var now = network.clock().instant();
    var plan = QueueToken.sign(networkId, CHAIN, SimulationPurpose.PLAN, QUEUE, key, now).header();
    var soloToken = token(CHAIN, key, Duration.ZERO);
    var method = SimulationJson.BUNDLE_METHOD;

    assertThat(call(method, QueueToken.HEADER, plan).at("/error/code").asInt()).isEqualTo(-32602);
    assertThat(call(method, QueueToken.HEADER, soloToken).toString()).contains("only the queue");
    assertThat(call(method, AUTHORIZATION, "Bearer submit").toString()).contains("only the queue");
  }

  @Test
  void usersAtTheQueuesAddressDoNotUseUpItsRate() {
    for (var i = 0; i < PER_ADDRESS; i++) {
      call("eth_chainId", FROM, "10.0.0.3");
    }
    var token = token(CHAIN, TestNetwork.keyOf(QUEUE), Duration.ZERO);

    assertThat(call("eth_chainId", FROM, "10.0.0.3").path("status").asInt(0)).isEqualTo(429);
    assertThat(call("eth_chainId", FROM, "10.0.0.3", QueueToken.HEADER, token).has("result"))
        .isTrue();
  }

  /** A caller's filters show under which name the sequencer counts a call. */
  @Test
  void onlyTheQueueCallsInTheNameOfAUser() {
    var token =
        QueueToken.sign(
                networkId,
                CHAIN,
                SimulationPurpose.USER,
                QUEUE,
                TestNetwork.keyOf(QUEUE),
                network.clock().instant())
            .header();
    var user = QueueToken.USER_HEADER;
    for (var i = 0; i < 64; i++) {
      call("eth_newFilter", QueueToken.HEADER, token, user, "10.0.0.4").required("result");
    }

    assertThat(call("eth_newFilter", FROM, "10.0.0.4").toString()).contains("too many filters");
    assertThat(call("eth_newFilter", QueueToken.HEADER, token, user, "10.0.0.5").has("result"))
        .isTrue();
    assertThat(call("eth_newFilter", FROM, "10.0.0.6", user, "10.0.0.4").has("result")).isTrue();
  }

  private static String token(ChainId chain, Signer key, Duration age) {
    var issued = network.clock().instant().minus(age);
    return QueueToken.sign(networkId, chain, SimulationPurpose.OFFER, QUEUE, key, issued).header();
  }

  /** The request is malformed, which only a caller who may ask gets to hear. */
  private static boolean maySimulate(String header, String value) {
    var code = call(SimulateLegRequest.METHOD, header, value).at("/error/code").asInt();
    assertThat(code).isIn(-32602, -32000);
    return code == -32602;
  }

  private static JsonNode call(String method, String... headers) {
    var raw = sequencer.service().raw();
    for (var i = 0; i < headers.length; i += 2) {
      raw = raw.with(headers[i], headers[i + 1]);
    }
    var parameters = method.equals("eth_chainId") ? List.of() : List.of(Map.of());
    var request = Map.of("id", 1, "method", method, "params", parameters);
    return raw.post("/", JsonMapper.shared().writeValueAsString(request)).json();
  }
}
