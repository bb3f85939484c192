package network.superblock.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.cli.Terminal;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.ServiceClient;
import network.superblock.cli.xt.XtProgress;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/** The doctor reads the answers of a broken network. The acceptance tests show it a real one. */
@Timeout(120)
class DoctorCommandTest {

  private static final String UP = "{\"status\":\"UP\"}";
  private static final String ONE_SEQUENCER =
      "{\"services\":[{\"name\":\"sequencer-2\",\"kind\":\"SEQUENCER\",\"chainId\":2}]}";
  private static final String BALANCE = "metrics/superblock.account.balance.eth";

  private final Map<String, String> answers = new ConcurrentHashMap<>();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          var asked = exchange.getRequestURI().toString();
          var body = answers.getOrDefault(asked, asked.contains("/health/") ? UP : "{}");
          exchange.sendResponseHeaders(body.startsWith("{\"status\":\"DOWN\"") ? 503 : 200, 0);
          try (var out = exchange.getResponseBody()) {
            out.write(body.getBytes(UTF_8));
          }
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aNetworkWithoutRollupsIsBad() {
    answers.put("/api/v1/rollups", "{\"rollups\":[{\"chainId\":1,\"active\":false}]}");

    assertThat(bad("{\"services\":[{\"name\":\"slot-service\",\"kind\":\"SLOTS\"}]}"))
        .singleElement()
        .asString()
        .startsWith("the registry has no active rollup: run superblock rollup join");
  }

  @Test
  void aPausedOrHaltedQueueIsBad() {
    var network = "{\"services\":[{\"name\":\"xt-queue-service\",\"kind\":\"XTS\"}]}";

    answers.put("/api/v1/admission", "{\"paused\":true,\"traffic\":\"OPEN\"}");
    assertThat(bad(network)).containsExactly("the queue is paused: run superblock resume");

    answers.put("/api/v1/admission", "{\"paused\":false,\"traffic\":\"HALTED\"}");
    assertThat(bad(network)).singleElement().asString().contains("halt --lift");
  }

  @Test
  void namesTheAccountsThatLackEther() {
    actuator(
        "superblock-service",
        BALANCE,
        """
        {"measurements":[{"value":0.0}],
         "availableTags":[{"tag":"account","values":["x"]},{"tag":"address","values":["0xaa"]}]}
        """);
    actuator("sequencer-1", BALANCE, "{\"measurements\":[{\"value\":\"NaN\"}]}");
    answers.put("/api/v1/relayer", "{\"chains\":[1],\"senders\":[\"0xbb\",\"0xcc\"]}");
    actuator(
        "relayer-service",
        "metrics/superblock.relayer.affordable.orders?tag=chain:1",
        "{\"measurements\":[{\"value\":0.0}]}");

    assertThat(
            bad(
                """
                {"relayer":true,"services":[{"name":"superblock-service","kind":"SUPERBLOCKS"},
                  {"name":"sequencer-1","kind":"SEQUENCER","chainId":1}]}
                """))
        .containsExactly(
            "the L1 publisher has 0 ether: send ether to 0xaa on L1",
            "the coordinator of rollup 1 has a balance that is not known yet: wait until"
                + " sequencer-1 has reached its node",
            "the relayer's poorest key on rollup 1 has ether for 0 orders: send ether on that"
                + " rollup to each of 0xbb, 0xcc");
  }

  @Test
  void givesASequencersCausesButNotItsControlCharacters() {
    var down = "{\"status\":\"DOWN\",\"details\":{\"reason\":\"%s\"}}";
    var group = "{\"status\":\"DOWN\",\"components\":{\"ping\":" + UP + ",\"%s\":%s}}";
    actuator("sequencer-2", BALANCE, "{\"measurements\":[{\"value\":1.0}]}");
    actuator("sequencer-2", "health/dependencies", group.formatted("l2", down.formatted("403")));
    actuator("sequencer-2", "health/registration", down.formatted("join\\u001b[2J"));
    actuator("sequencer-2", "health/progress", group.formatted("blocks", down.formatted("old")));
    actuator("sequencer-2", "health/settlement", down.formatted("foreign"));

    assertThat(bad(ONE_SEQUENCER))
        .containsExactly(
            "sequencer-2 is not ready, or lacks a dependency: sequencer-2 answers 503: l2: 403",
            "the key of sequencer-2 is not registered: sequencer-2 answers 503: join [2J",
            "rollup 2: blocks stand still, are not accepted, or hold no xTs: sequencer-2 answers"
                + " 503: blocks: old",
            "rollup 2: cannot confirm its heads on L1: sequencer-2 answers 503: foreign");
  }

  @Test
  void readsNoHugeAnswerOfASequencer() {
    actuator("sequencer-2", "health/dependencies", UP + " ".repeat(2 << 20));

    assertThat(bad(ONE_SEQUENCER)).singleElement().asString().contains("does not answer");
  }

  @Test
  void givesUpOnAnAnswerThatNeverEnds() {
    server.createContext(
        "/services/sequencer-2/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write('{');
          exchange.getResponseBody().flush();
        });

    assertThat(bad(ONE_SEQUENCER)).singleElement().asString().contains("does not answer");
  }

  @Test
  void aVerifyingClientIsBadIfItFailsOrIsRequiredAndMissing() {
    actuator(
        "block-store-service",
        "health/verifyingClients",
        """
        {"status":"UP","details":{"rollups":{
          "1":{"required":true,"state":"WORKING","reason":""},
          "2":{"required":true,"state":"NOT_CONFIGURED","reason":"add one"},
          "3":{"required":false,"state":"FAILING","reason":"403"},
          "4":{"required":false,"state":"NOT_CONFIGURED","reason":""}}}}
        """);

    assertThat(bad("{\"services\":[{\"name\":\"block-store-service\",\"kind\":\"BLOCKS\"}]}"))
        .containsExactly(
            "the verifying client of rollup 2 is required and is not configured: add one",
            "the verifying client of rollup 3 is waived and is configured, but gives no"
                + " verdict: 403");
  }

  @Test
  void theTestXtIsBadIfItEndsEarlyOrIsLate() throws InterruptedException {
    var told = new ArrayList<String>();
    var queue = new ServiceClient("xt-queue-service", url());
    var xt = new TestXt(queue, SigningKey.fromHex("46".repeat(32)), Wei.ZERO, told::add);
    answers.put("/api/v1/xts/0x1", "{\"status\":\"SETTLED\"}");
    answers.put(
        "/api/v1/xts/0x2",
        "{\"status\":\"ABORTED\",\"final\":true,\"reason\":{\"summary\":\"No gas.\"}}");

    assertThat(xt.follow("0x1", XtProgress.Stage.COMMITTED, Duration.ZERO).good()).isTrue();
    assertThat(text(xt.follow("0x1", XtProgress.Stage.FINALIZED, Duration.ZERO)))
        .startsWith("the test xT 0x1 is SETTLED, not FINALIZED: give it more time");
    assertThat(text(xt.follow("0x2", XtProgress.Stage.COMMITTED, Duration.ofHours(1))))
        .isEqualTo("the test xT 0x2 is ABORTED, not COMMITTED: the xT ended ABORTED. No gas.");
    assertThat(told).containsExactly("SETTLED", "SETTLED", "ABORTED");
  }

  @Test
  void refusesATimeWithoutAUnit() {
    var run = Terminal.run("doctor", "--wait", "5");

    assertThat(run.code()).isEqualTo(Exit.USAGE);
    assertThat(run.err()).contains("Write 30s, 5m or 1h");
  }

  @Test
  void theDoctorNamesANodeWhoseBlocksStandStill() {
    answers.put(
        "/",
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"result\":{\"number\":\"0x5\",\"timestamp\":\"0x5\"}}");

    var node =
        Doctor.node("L2", url(), Instant.ofEpochSecond(66), Optional.of(Duration.ofMinutes(1)));
    assertThat(node.what()).isEqualTo("has made no block for 61 s");
  }

  private void actuator(String service, String path, String answer) {
    answers.put("/services/%s/actuator/%s".formatted(service, path), answer);
  }

  private List<String> bad(String network) {
    return NetworkChecks.of(url(), JsonMapper.shared().readTree(network)).stream()
        .filter(finding -> !finding.good())
        .map(DoctorCommandTest::text)
        .toList();
  }

  private static String text(Finding finding) {
    return "%s %s: %s".formatted(finding.place(), finding.what(), finding.remedy());
  }

  private URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }
}
