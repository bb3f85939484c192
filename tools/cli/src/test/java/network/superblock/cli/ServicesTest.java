package network.superblock.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.api.gateway.PeerView;
import network.superblock.api.network.NetworkReport.Kind;
import network.superblock.api.network.NetworkReport.ServiceReport;
import network.superblock.api.sequencer.Mode;
import network.superblock.api.sequencer.ModeReport;
import network.superblock.api.xt.AdmissionReport;
import network.superblock.api.xt.StatusResponse;
import network.superblock.cli.command.Exit;
import network.superblock.embedded.Port;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.CancellationSignature;
import network.superblock.protocol.queue.StatusName;
import network.superblock.protocol.queue.XtTraffic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against responses as the services give them. */
@Timeout(120)
class ServicesTest {

  private static final String XT = "0x" + "ab".repeat(32);
  private static final XtId ID = XtId.fromHex(XT);
  private static final String NOON = "2026-01-01T12:00:00Z";

  @TempDir private Path directory = Path.of("");
  private HttpServer server;
  private final Map<String, String> responses = new ConcurrentHashMap<>();
  private final Map<String, String> respondsOnce = new ConcurrentHashMap<>();
  private final Map<String, String> posted = new ConcurrentHashMap<>();
  private final Map<String, String> keysShown = new ConcurrentHashMap<>();

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          var asked = exchange.getRequestURI().toString();
          Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
              .ifPresent(shown -> keysShown.put(asked, shown));
          posted.put(asked, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          var once = respondsOnce.remove(asked);
          var response = once != null ? once : responses.get(asked);
          var body =
              response != null
                  ? response
                  : """
                  {"type":"urn:superblock:not-found","title":"Not found","status":404,\
                  "detail":"there is no such thing"}\
                  """;
          var found = body.contains("\"DOWN\"") ? 503 : 200;
          StubResponses.send(exchange, response != null ? found : 404, body);
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void showsAnObjectAndAListAndJson() {
    var slot =
        """
        {"slot":7,"state":"CLOSED","rollups":[1,2],"startedAt":"%1$s","sealsAt":"%1$s",\
        "instances":[{"xtId":"%2$s","xtCount":1,"sequence":0,"chains":[1,2],"startedAt":"%1$s",\
        "decision":"VOTING"}],"closing":{"at":"%1$s","leftOut":[]}}\
        """
            .formatted(NOON, XT);
    responses.put("/api/v1/slots/7", slot);
    responses.put(
        "/api/v1/slots?limit=2", "{\"items\":[%s,%s]}".formatted(slot.replace("[]", "[2]"), slot));
    var one = Terminal.run("slots", "7", "--url", url());
    assertThat(one.code()).isZero();
    assertThat(one.lines())
        .containsExactly(
            "slot             7",
            "state            CLOSED",
            "rollups          1, 2",
            "startedAt        " + NOON,
            "sealsAt          " + NOON,
            "instances",
            "  xtId %s  xtCount 1  sequence 0  chains 1, 2  startedAt %s  decision VOTING"
                .formatted(XT, NOON),
            "closing.at       " + NOON);
    var list = Terminal.run("slots", "--limit", "2", "--url", url());
    var line =
        "slot 7  state CLOSED  rollups 1, 2  startedAt %1$s  sealsAt %1$s  instances 1"
                .formatted(NOON)
            + "  closing.at "
            + NOON;
    assertThat(list.lines()).containsExactly(line + "  closing.leftOut 2", line);
    var json = Terminal.run("slots", "7", "--json", "--url", url());
    assertThat(json.out().strip()).isEqualTo(responses.get("/api/v1/slots/7"));
  }

  @Test
  void waitsUntilTheSequencerHasLeftTheModeOnAndPrintsItsReport() {
    var path = "/api/v1/sequencer/mode";
    respondsOnce.put(path, mode(Mode.ON, Optional.of(Mode.OBSERVE)));
    responses.put(path, mode(Mode.OBSERVE, Optional.empty()));

    var run = Terminal.run("rollup", "mode", "observe", "--sequencer", url());

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .containsPattern("other +9 +0.2 +1.5 +3")
        .contains("7 blocks would have been the same, 1 would have differed")
        .contains(NOON + " 0xab: its trial has failed");
  }

  @Test
  void failsWhileTheSequencerStillOwesAnXt() {
    responses.put("/api/v1/sequencer/mode", mode(Mode.ON, Optional.of(Mode.OFF)));

    var run = Terminal.run("rollup", "mode", "off", "--wait", "0", "--sequencer", url());

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains("--force");
    assertThat(posted)
        .containsEntry("/api/v1/sequencer/mode", "{\"mode\":\"off\",\"force\":false}");
  }

  @Test
  void asksEachServiceForItsOwn() {
    responses.put(
        "/api/v1/superblocks/latest",
        """
        {"number":3,"hash":"%1$s","parentHash":"%1$s","slot":1,"blocksRoot":"%1$s","xtsHash":"%1$s",
         "status":"QUEUED","closedAt":"%2$s","blocks":[],"includedXts":[]}
        """
            .formatted(StubResponses.HASH, NOON));
    responses.put(
        "/api/v1/chains/77777/blocks/latest", StubResponses.json(StubResponses.block(77777, 5)));
    responses.put("/api/v1/xts?limit=20", "{\"items\":[]}");
    assertThat(Terminal.run("superblocks", "latest", "--url", url()).out())
        .contains("number           3");
    assertThat(Terminal.run("blocks", "77777", "latest", "--url", url()).out())
        .contains("number           5");
    assertThat(Terminal.run("xt", "list", "--url", url()).code()).isZero();
  }

  @Test
  void listsAnAccountsOrdersAndXtsPageByPage() {
    var user = "0x" + "11".repeat(20);
    var page = "{\"items\":[],\"next\":\"later\"}";
    responses.put("/api/v1/orders?user=" + user + "&limit=20&cursor=first", page);
    responses.put("/api/v1/xts?since=2027-01-31T00%3A00%3A00Z&address=" + user + "&limit=20", page);

    for (var run :
        List.of(
            Terminal.run("orders", user, "--cursor", "first", "--url", url()),
            Terminal.run(
                "xt", "list", "--address", user, "--since", "2027-01-31", "--url", url()))) {
      assertThat(run.out() + run.err()).contains("--cursor later");
    }
    assertThat(Terminal.run("xt", "list", "--since", "yesterday", "--url", url()).err())
        .contains("--since", "2027-01-31");
  }

  @Test
  void submitsAndWatches() throws IOException {
    var submission = "/api/v1/xts?wait=INCLUDED";
    responses.put(submission, "{\"xtId\":\"" + XT + "\",\"status\":\"QUEUED\"}");
    StubResponses.put(responses, StubResponses.xt(ID, StatusName.QUEUED, StatusName.INCLUDED));
    var leg = "{\"chainId\":%d,\"rawTransactions\":[\"0x01\"]}";
    var signed = "{\"transactions\":[%s,%s]}".formatted(leg.formatted(1), leg.formatted(2));
    var request = Files.writeString(directory.resolve("xt.json"), signed);
    var submitted = Terminal.run("xt", "submit", request.toString(), "--url", url());
    assertThat(submitted.out()).contains(XT, "INCLUDED");
    assertThat(posted.get(submission)).isEqualTo(signed);

    StubResponses.put(
        responses, StubResponses.xt(ID, StatusName.QUEUED, StatusName.STARTED, StatusName.ABORTED));
    respondsOnce.put(
        "/api/v1/xts/" + XT, StubResponses.json(StubResponses.xt(ID, StatusName.QUEUED)));
    var watched = Terminal.run("xt", "watch", XT, "--url", url());
    assertThat(watched.code()).isZero();
    assertThat(watched.lines())
        .map(line -> line.replaceAll(".*status (\\w+).*", "$1"))
        .containsExactly("QUEUED", "STARTED", "ABORTED");
    assertThat(Terminal.run("xt", "watch", XT, "--url", url())).isEqualTo(watched);
  }

  @Test
  void aWaitThatRunsOutTellsALateXtFromAQueueThatIsAway() {
    var queued = StubResponses.xt(ID, StatusName.QUEUED);
    StubResponses.put(responses, queued);
    var late = Terminal.run("xt", "watch", XT, "--wait=0s", "--url", url());
    assertThat(late.code()).isEqualTo(Exit.NO);
    assertThat(late.err()).contains("gave up waiting");

    respondsOnce.put("/api/v1/xts/" + XT, StubResponses.json(queued));
    responses.put("/api/v1/xts/" + XT, "<html>");
    assertThat(Terminal.run("xt", "watch", XT, "--wait=0s", "--url", url()).code())
        .isEqualTo(Exit.UNREACHABLE);
  }

  @Test
  void cancelsWithASignersKey() throws IOException {
    var key = SigningKey.fromHex("46".repeat(32));
    var file = Files.writeString(directory.resolve("key"), key.exportHex());
    var binding = StubResponses.HASH;
    var path = "/api/v1/xts/" + XT;
    responses.put(path, StubResponses.json(StubResponses.xt(ID, StatusName.QUEUED)));
    responses.put(
        path + "/cancellation", StubResponses.json(new StatusResponse(ID, StatusName.CANCELLED)));

    var cancelled = Terminal.run("xt", "cancel", XT, "--key-file", file.toString(), "--url", url());

    assertThat(cancelled.out()).contains("CANCELLED");
    assertThat(posted.get(path + "/cancellation"))
        .contains(CancellationSignature.sign(binding, key).bytes().toString());
  }

  @Test
  void pausesResumesAndDrains() {
    responses.put("/api/v1/admission/pause", admission(true));
    responses.put("/api/v1/admission/resume", admission(false));
    assertThat(Terminal.run("pause", "--url", url()).out()).contains("paused           true");
    assertThat(Terminal.run("resume", "--url", url()).out()).contains("paused           false");
    for (var status :
        List.of(
            "QUEUED", "CANCELLING", "STARTED", "COMMITTED", "INCLUDED", "SETTLED", "PUBLISHED")) {
      responses.put("/api/v1/xts?status=" + status + "&limit=1", "{\"items\":[]}");
    }
    posted.clear();
    // Its first response, and none after it.
    respondsOnce.put(
        "/api/v1/xts?status=SETTLED&limit=1",
        StubResponses.page(StubResponses.xt(ID, StatusName.SETTLED)));
    var drained = Terminal.run("drain", "--url", url());
    assertThat(drained.code()).isZero();
    assertThat(drained.lines())
        .containsExactly("drained false  inside SETTLED", "drained true  inside ");
    assertThat(posted).containsKey("/api/v1/admission/pause");
  }

  @Test
  void makesAnApiKeyAndShowsIt() throws IOException {
    var file = directory.resolve("api.key").toString();
    var made =
        Terminal.run("keys", "api", file, "--name", "ops", "--role", "operate,submit", "--json");
    var key = Files.readString(directory.resolve("api.key")).strip();
    assertThat(key).startsWith("sbk_");
    assertThat(made.out())
        .containsPattern("ops operate,submit sha256:[0-9a-f]{64}")
        .doesNotContain(key);
    var other = directory.resolve("other.key").toString();
    assertThat(Terminal.run("keys", "api", other, "--name", "x", "--role", "submit").lines())
        .singleElement()
        .asString()
        .matches("x submit sha256:[0-9a-f]{64}");
    assertThat(Terminal.run("keys", "api", file, "--name", "x", "--role", "submit").err())
        .contains("a key is never overwritten");

    responses.put("/api/v1/admission/pause", admission(true));
    assertThat(Terminal.run("pause", "--url", url()).code()).isZero();
    assertThat(keysShown).isEmpty();
    assertThat(Terminal.run("pause", "--url", url(), "--api-key-file", file).code()).isZero();
    assertThat(keysShown).containsEntry("/api/v1/admission/pause", "Bearer " + key);

    var none = directory.resolve("none").toString();
    assertThat(Terminal.run("pause", "--url", url(), "--api-key-file", none).err())
        .contains("the API key cannot be read from " + none);
    Files.writeString(directory.resolve("two"), "two words");
    var two = directory.resolve("two").toString();
    assertThat(Terminal.run("pause", "--url", url(), "--api-key-file", two).err())
        .contains("holds no API key")
        .doesNotContain("two words");
  }

  @Test
  void listsPeers() {
    responses.put(
        "/api/v1/peers",
        StubResponses.json(List.of(new PeerView("16Uiu2", List.of(), 1.5, 0, "js"))));
    assertThat(Terminal.run("peers", "--url", url()).lines())
        .containsExactly("id 16Uiu2  score 1.5  conduct 0.0  agent js");
  }

  @Test
  void saysWhatIsWrong() throws IOException {
    var missing = Terminal.run("xt", "get", XT, "--url", url());
    assertThat(missing.code()).isEqualTo(Exit.NO);
    assertThat(missing.err())
        .contains("xt-queue-service returned 404: Not found: there is no such thing");
    var nobody = Terminal.run("slots", "--url", "http://127.0.0.1:" + Port.findFree().number());
    assertThat(nobody.code()).isEqualTo(Exit.UNREACHABLE);
    assertThat(nobody.err()).contains("slot-service does not respond at http://127.0.0.1");
    var file = Files.writeString(directory.resolve("no.json"), "{");
    assertThat(Terminal.run("xt", "submit", file.toString()).err()).contains("is not JSON");
    assertThat(Terminal.run("xt", "submit", directory + "/none").err())
        .contains("there is no file");
    var nowhere = Terminal.run("keys", "generate", directory + "/none/key");
    assertThat(nowhere.code()).isEqualTo(Exit.NO);
    assertThat(nowhere.err()).contains("cannot find the file or folder").hasLineCount(1);
    var unknown = Terminal.run("sloots");
    assertThat(unknown.code()).isEqualTo(Exit.USAGE);
    assertThat(unknown.err())
        .contains("sloots")
        .contains("slots")
        .contains("--help' to see the usage");
    assertThat(Terminal.run("slots", "--url", "127.0.0.1:8081").err())
        .contains("'--url': it is not a URL. Write one such as http://host:8080");
    responses.put("/api/v1/chains/7/blocks?limit=20", "{\"items\":[]}");
    responses.put(
        "/api/v1/rollups",
        StubResponses.registry(
            StubResponses.rollup(1, true, true, Address.ZERO),
            StubResponses.rollup(2, true, true, Address.ZERO)));
    var noChain = Terminal.run("blocks", "7", "--url", url());
    assertThat(noChain.code()).isEqualTo(Exit.NO);
    assertThat(noChain.err()).contains("no blocks of chain 7; the network's rollups are 1, 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "slots --url http://user:SECRET@%s",
        "slots --url http://%s/SECRET|",
        "slots --url %s/v2/SECRET",
        "slots http://%s/v2/SECRET",
        "doctor --url http://%s --l1 http://%<s/v2/SECRET --l2 http://%<s?key=SECRET",
        "doctor --url http://%s --json --l1 http://user:SECRET@%<s",
        "doctor --url http://%s --postgres postgresql://user:SECRET@%<s/db",
        "doctor --url http://%s --postgres %<s/db?password=SECRET"
      })
  void noErrorShowsTheSecretOfAUrl(String command) {
    var ran = Terminal.run(command.formatted("127.0.0.1:" + Port.findFree().number()).split(" "));
    assertThat(ran.code()).isNotEqualTo(Exit.OK);
    assertThat(ran.out() + ran.err()).isNotBlank().doesNotContain("SECRET");
  }

  @Test
  void makesAKeyOnceAndTheDoctorReadsIt() {
    var file = directory.resolve("key").toString();
    var made = Terminal.run("keys", "generate", file);
    assertThat(made.out()).contains("address").contains("0x");
    assertThat(Terminal.run("keys", "generate", file).err()).contains("a key is never overwritten");

    responses.put(
        "/api/v1/network",
        StubResponses.network(
            false,
            new ServiceReport(Kind.SLOTS, "slot-service", null),
            new ServiceReport(Kind.SUPERBLOCKS, "superblock-service", null)));
    responses.put("/services/slot-service/actuator/health/dependencies", "{\"status\":\"UP\"}");
    responses.put("/services/slot-service/actuator/health/readiness", "{\"status\":\"UP\"}");

    responses.put(
        "/",
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"result\":{\"number\":\"0x5\",\"timestamp\":\"0x5\"}}");

    var nobody = "127.0.0.1:" + Port.findFree().number();
    var doctor =
        Terminal.run(
            "doctor",
            "--verbose",
            "--kafka",
            nobody,
            "--url",
            url(),
            "--l1",
            url(),
            "--key",
            file,
            "--key",
            directory + "/none");
    assertThat(doctor.code()).isEqualTo(Exit.NO);
    assertThat(doctor.out())
        .contains("BAD  kafka " + nobody + " does not respond")
        .contains("ok   slot-service is ready")
        .contains("BAD  superblock-service is not ready")
        .contains("BAD  clock of slot-service cannot be read")
        .contains("ok   L1 " + url() + " block 5")
        .contains("ok   " + file + " is the key of 0x")
        .contains("BAD  " + directory + "/none is not a signing key")
        .contains("there is no such file")
        .doesNotContain("keys generate");
    assertThat(doctor.out().lastIndexOf("BAD  ")).isLessThan(doctor.out().indexOf("ok   "));
    assertThat(Terminal.run("doctor", "--url", url(), "--key", file).lines())
        .filteredOn(line -> line.startsWith("ok "))
        .singleElement()
        .asString()
        .matches("ok   \\d+ of \\d+ checks passed.*");
  }

  @Test
  void completesCommandsInTheShell() {
    assertThat(Terminal.run("generate-completion").out()).contains("complete -F");
  }

  private static String mode(Mode mode, Optional<Mode> next) {
    var noon = Instant.parse(NOON);
    var times = new ModeReport.Times("other", 9, 0.2, 1.5, 3);
    var difference = new ModeReport.Difference(noon, "0xab", "its trial has failed");
    var observed =
        new ModeReport.Observed(
            7, 1, 0, new ModeReport.Times("trial", 8, 1, 1, 1), List.of(difference));
    return StubResponses.json(
        new ModeReport(mode, noon, next, 2, 48, List.of(times), Optional.of(observed)));
  }

  private static String admission(boolean paused) {
    return StubResponses.json(new AdmissionReport(paused, null, XtTraffic.OPEN, null));
  }

  private String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }
}
