package network.superblock.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.api.ApiJson;
import network.superblock.api.network.MetricReport;
import network.superblock.api.network.NetworkReport;
import network.superblock.api.network.NetworkReport.Kind;
import network.superblock.api.network.NetworkReport.ServiceReport;
import network.superblock.api.order.RelayerTerms;
import network.superblock.api.slot.CurrentSlot;
import network.superblock.api.slot.SlotReport;
import network.superblock.cli.StubResponses;
import network.superblock.cli.Terminal;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.NamedService;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The doctor reads the responses of a broken network. The acceptance tests show it a real one. */
@Timeout(120)
class DoctorCommandTest {

  private static final String UP = "{\"status\":\"UP\"}";
  private static final String ONE_SEQUENCER =
      StubResponses.network(
          false, new ServiceReport(Kind.SEQUENCER, "sequencer-2", new ChainId(2)));
  private static final String BALANCE = "metrics/superblock.account.balance.eth";

  private final Map<String, String> responses = new ConcurrentHashMap<>();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          var asked = URLDecoder.decode(exchange.getRequestURI().toString(), UTF_8);
          var body = responses.getOrDefault(asked, asked.contains("/health/") ? UP : "{}");
          StubResponses.send(exchange, body.startsWith("{\"status\":\"DOWN\"") ? 503 : 200, body);
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aNetworkWithoutRollupsIsBad() {
    responses.put(
        "/api/v1/rollups",
        StubResponses.registry(StubResponses.rollup(1, false, false, Address.ZERO)));

    assertThat(
            bad(StubResponses.network(false, new ServiceReport(Kind.SLOTS, "slot-service", null))))
        .singleElement()
        .asString()
        .startsWith("the registry has no active rollup: run superblock rollup join");
  }

  @Test
  void aPausedOrHaltedQueueIsBad() {
    var network =
        StubResponses.network(false, new ServiceReport(Kind.XTS, "xt-queue-service", null));

    responses.put("/api/v1/admission", "{\"paused\":true,\"traffic\":\"OPEN\"}");
    assertThat(bad(network)).containsExactly("the queue is paused: run superblock resume");

    responses.put("/api/v1/admission", "{\"paused\":false,\"traffic\":\"HALTED\"}");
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
    actuator("sequencer-1", BALANCE, gauge(Double.NaN));
    var senders = List.of(Address.fromHex("bb".repeat(20)), Address.fromHex("cc".repeat(20)));
    responses.put(
        "/api/v1/relayer",
        StubResponses.json(
            new RelayerTerms(
                Address.ZERO, Address.ZERO, List.of(), List.of(1L), List.of(), false, senders)));
    actuator(
        "relayer-service", "metrics/superblock.relayer.affordable.orders?tag=chain:1", gauge(0.0));
    actuator("relayer-service", "metrics/superblock.relayer.overdue?tag=chain:1", gauge(0.0));

    assertThat(
            bad(
                StubResponses.network(
                    true,
                    new ServiceReport(Kind.SUPERBLOCKS, "superblock-service", null),
                    new ServiceReport(Kind.SEQUENCER, "sequencer-1", new ChainId(1)))))
        .containsExactly(
            "the L1 publisher has 0 ether: send ether to 0xaa on L1",
            "the coordinator of rollup 1 has a balance that is not known yet: wait until"
                + " sequencer-1 has reached its node",
            "the relayer's poorest key on rollup 1 has ether for 0 orders: send ether on that"
                + " rollup to each of %s, %s".formatted(senders.get(0), senders.get(1)));
  }

  @Test
  void warnsOfARefundThatIsMoreThanFiveMinutesOverdue() {
    var terms =
        new RelayerTerms(
            Address.ZERO, Address.ZERO, List.of(), List.of(1L, 2L), List.of(), false, List.of());
    responses.put("/api/v1/relayer", StubResponses.json(terms));
    for (var chain : List.of(1, 2)) {
      actuator(
          "relayer-service",
          "metrics/superblock.relayer.affordable.orders?tag=chain:" + chain,
          gauge(99.0));
      actuator(
          "relayer-service",
          "metrics/superblock.relayer.overdue?tag=chain:" + chain,
          gauge(300.0 * chain));
    }
    var network = ApiJson.MAPPER.readValue(StubResponses.network(true), NetworkReport.class);

    assertThat(NetworkChecks.of(url(), network))
        .filteredOn(it -> it.subject().contains("refunds"))
        .map(Finding::what)
        .containsExactly("are on time", "are up to 10 minutes overdue");
  }

  @Test
  void givesASequencersCausesButNotItsControlCharacters() {
    var down = "{\"status\":\"DOWN\",\"details\":{\"reason\":\"%s\"}}";
    var group = "{\"status\":\"DOWN\",\"components\":{\"ping\":" + UP + ",\"%s\":%s}}";
    actuator("sequencer-2", BALANCE, gauge(1.0));
    actuator("sequencer-2", "health/dependencies", group.formatted("l2", down.formatted("403")));
    actuator("sequencer-2", "health/registration", down.formatted("join\\u001b[2J"));
    actuator("sequencer-2", "health/progress", group.formatted("blocks", down.formatted("old")));
    actuator("sequencer-2", "health/settlement", down.formatted("foreign"));

    assertThat(bad(ONE_SEQUENCER))
        .containsExactly(
            "sequencer-2 is not ready, or lacks a dependency: sequencer-2 reports DOWN: l2: 403",
            "the key of sequencer-2 is not registered: sequencer-2 reports DOWN: join [2J",
            "rollup 2: blocks are stalled, are not accepted, or hold no xTs: sequencer-2 reports"
                + " DOWN: blocks: old",
            "rollup 2: cannot confirm its heads on L1: sequencer-2 reports DOWN: foreign");
  }

  @Test
  void warnsOfAForkThatIsStillFarAwayAndOfOldPrograms() {
    actuator("sequencer-2", BALANCE, gauge(1.0));
    actuator(
        "sequencer-2",
        "health/progress",
        """
        {"status":"UP","components":{"blocks":{"status":"UP","details":{"forkWarning":"mangrove comes",
          "versionWarnings":["op-node is old","op-reth is old"]}}}}
        """);

    assertThat(
            NetworkChecks.of(url(), ApiJson.MAPPER.readValue(ONE_SEQUENCER, NetworkReport.class)))
        .allMatch(Finding::good)
        .filteredOn(it -> !it.isOk())
        .map(Finding::what)
        .contains("mangrove comes", "op-node is old", "op-reth is old");
  }

  @Test
  void aSequencerThatRestsIsBadAlthoughItsBlocksCome() {
    actuator("sequencer-2", BALANCE, gauge(1.0));
    actuator(
        "sequencer-2",
        "health/progress",
        """
        {"status":"UP","components":{"blocks":{"status":"UP","details":{"outOfSync":"the mode is off"}}}}
        """);

    assertThat(bad(ONE_SEQUENCER))
        .containsExactly(
            "rollup 2: takes no xT, because the mode is off: run superblock rollup mode on");
  }

  @Test
  void aBrokenXtIsBadAtOnceAndUntilItsPairIsResumed() {
    var xt =
        StubResponses.xt(XtId.fromHex("01".repeat(32)), StatusName.COMMITTED, StatusName.BROKEN);
    StubResponses.put(responses, xt);
    responses.put("/api/v1/xts?status=BROKEN&limit=20", StubResponses.page(xt));

    assertThat(badPairs(-1, "[]")).singleElement().asString().contains(xt.xtId() + " is BROKEN");
    assertThat(badPairs(11, "[{\"chainIds\":[1,2],\"resetBy\":[1]}]"))
        .hasSize(2)
        .first()
        .asString()
        .contains("rollups 1 and 2 are a suspended pair", "rollup reset-roots as the admin of 2;");
    assertThat(badPairs(23, "[]")).isEmpty();
    assertThat(badPairs(23, "[{\"chainIds\":[1,3],\"resetBy\":[]}]"))
        .as("rollup 3 has left")
        .isEmpty();
  }

  /** Checks a slot of rollups 1 and 2 that has started this many seconds after the xT broke. */
  private List<String> badPairs(int seconds, String suspended) {
    var at = Instant.ofEpochSecond(seconds);
    var slot =
        new SlotReport(
            new Slot(1),
            "FREE",
            List.of(new ChainId(1), new ChainId(2)),
            at,
            at,
            List.of(),
            Optional.empty());
    responses.put(
        "/api/v1/slots/current",
        StubResponses.json(
            new CurrentSlot(
                at,
                at,
                Duration.ofSeconds(12),
                slot.slot(),
                new Term(1),
                "a",
                "a",
                Optional.of(slot))));
    responses.put("/api/v1/rollups/suspended-pairs", suspended);
    return PairChecks.of(url()).stream()
        .filter(finding -> !finding.good())
        .map(DoctorCommandTest::text)
        .toList();
  }

  @Test
  void readsNoHugeResponseOfASequencer() {
    actuator("sequencer-2", "health/dependencies", UP.replace("}", " ".repeat(2 << 20) + "}"));

    assertThat(bad(ONE_SEQUENCER)).singleElement().asString().contains("does not respond");
  }

  @Test
  void givesUpOnAResponseThatNeverEnds() {
    server.createContext(
        "/services/sequencer-2/",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write('{');
          exchange.getResponseBody().flush();
        });

    assertThat(bad(ONE_SEQUENCER)).singleElement().asString().contains("does not respond");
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

    assertThat(
            bad(
                StubResponses.network(
                    false, new ServiceReport(Kind.BLOCKS, "block-store-service", null))))
        .containsExactly(
            "the verifying client of rollup 2 is required and is not configured: add one",
            "the verifying client of rollup 3 is waived and is configured, but gives no"
                + " verdict: 403");
  }

  @Test
  void theTestXtIsBadIfItEndsEarlyOrIsLate() {
    var told = new ArrayList<String>();
    var queue = new NamedService("xt-queue-service", url());
    var xt = new TestXt(queue, SigningKey.fromHex("46".repeat(32)), Wei.ZERO, told::add);
    var settled = XtId.fromHex("01".repeat(32));
    var aborted = XtId.fromHex("02".repeat(32));
    StubResponses.put(responses, StubResponses.xt(settled, StatusName.SETTLED));
    StubResponses.put(responses, StubResponses.xt(aborted, StatusName.ABORTED));

    assertThat(xt.follow(settled, StatusName.COMMITTED, Duration.ofHours(1)).good()).isTrue();
    assertThat(text(xt.follow(settled, StatusName.FINALIZED, Duration.ofSeconds(3))))
        .startsWith("the test xT " + settled + " is SETTLED, not FINALIZED: give it more time");
    assertThat(text(xt.follow(aborted, StatusName.COMMITTED, Duration.ofHours(1))))
        .isEqualTo(
            "the test xT %s is ABORTED, not COMMITTED: the xT ended ABORTED. No gas.", aborted);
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
    responses.put(
        "/",
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"result\":{\"number\":\"0x5\",\"timestamp\":\"0x5\"}}");

    var node =
        Doctor.node("L2", url(), Instant.ofEpochSecond(66), Optional.of(Duration.ofMinutes(1)));
    assertThat(node.what()).isEqualTo("has made no block for 61 s");
  }

  @ParameterizedTest
  @CsvSource({"3, is 3000 ms ahead of the others", "-3, is 3000 ms behind the others"})
  void namesTheOneServiceWhoseClockIsWrong(double offset, String finding) {
    var now = Instant.parse("2027-01-01T00:00:00Z");
    actuator("slot-service", "metrics/superblock.clock", gauge(now.getEpochSecond() + offset));
    actuator("sequencer-2", "metrics/superblock.clock", gauge((double) now.getEpochSecond()));
    var services =
        List.of(
            new ServiceReport(Kind.SLOTS, "slot-service", null),
            new ServiceReport(Kind.SEQUENCER, "sequencer-2", new ChainId(2)));
    var network = new NetworkReport("test", services, false, false, Map.of());

    assertThat(Doctor.clocks(url(), network, InstantSource.fixed(now)))
        .map(DoctorCommandTest::text)
        .containsExactly("clock of slot-service " + finding + ": synchronise it with NTP");
  }

  private static String gauge(double value) {
    return StubResponses.json(
        new MetricReport(List.of(new MetricReport.Measurement(value)), List.of()));
  }

  private void actuator(String service, String path, String response) {
    responses.put("/services/%s/actuator/%s".formatted(service, path), response);
  }

  private List<String> bad(String network) {
    return NetworkChecks.of(url(), ApiJson.MAPPER.readValue(network, NetworkReport.class)).stream()
        .filter(finding -> !finding.good())
        .map(DoctorCommandTest::text)
        .toList();
  }

  private static String text(Finding finding) {
    return "%s %s: %s".formatted(finding.subject(), finding.what(), finding.remedy());
  }

  private URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }
}
