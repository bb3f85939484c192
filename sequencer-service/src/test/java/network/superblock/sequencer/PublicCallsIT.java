package network.superblock.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.superblock.ethereum.Bytes;
import network.superblock.service.http.SlowReaders;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.WebsocketClientSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Hostile users' calls cost the sequencer and its client only a bounded amount. */
@Timeout(240)
@Tag("acceptance")
class PublicCallsIT {

  private static final long UNSENT = 12 << 20;
  private static final String TARGET = "0x" + "aa".repeat(20);
  private static final String CHAIN_ID = "{\"id\":1,\"method\":\"eth_chainId\"}";
  private static final String NOTIFICATION = "{\"method\":\"eth_chainId\"}";

  /** This code returns 2,700,000 bytes, which are more than 5 MiB in hex. */
  private static final String LARGE = callOf("0x622932e05ff3", Map.of());

  @AutoClose private static TestNetwork network;
  private static RunningSequencer sequencer;
  private static final SlowReaders readers = new SlowReaders(UNSENT, TIMEOUT.multipliedBy(10));

  @BeforeAll
  static void start() {
    network = TestNetwork.start();
    var rollup = network.closing(TestRollup.onAnvil(71_141, network.clock()));
    var context =
        RunningSequencer.prepare(network, rollup)
            .withBean(SlowReaders.class, readers)
            .set("superblock.security.limit.per-address", 100_000)
            .start();
    sequencer = new RunningSequencer(RunningService.of(context), context::close).awaitReady();
  }

  @Test
  void connectionsThatNeverReadLoseTheirResponsesAndKeepNobodyOut() throws IOException {
    var batch = "[" + LARGE + "," + LARGE + "]";
    var request =
        "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: " + batch.length() + "\r\n\r\n" + batch;
    var sockets = new ArrayList<Socket>();
    try {
      for (var i = 0; i < 3; i++) {
        sockets.add(askWithoutReading(request));
      }

      await().atMost(TIMEOUT).until(() -> readers.unsentBytes() > 0);
      assertThat(readers.unsentBytes()).isLessThanOrEqualTo(UNSENT);
      assertThat(sequencer.post(CHAIN_ID).has("result")).isTrue();
      assertThat(sequencer.post(LARGE).path("result").asString()).hasSize(5_400_002);
      assertThat(isCutOff(sockets.getFirst(), 10_800_000)).isTrue();
    } finally {
      for (var socket : sockets) {
        socket.close();
      }
    }
    await().atMost(TIMEOUT).until(() -> readers.unsentBytes() == 0);
  }

  @Test
  void aWebSocketThatNeverReadsIsCutOff() throws IOException {
    var upgrade =
        """
        GET / HTTP/1.1\r
        Host: x\r
        Connection: Upgrade\r
        Upgrade: websocket\r
        Sec-WebSocket-Version: 13\r
        Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
        \r
        """;
    // These are masked frames of RFC 6455, section 5.2. A mask of zeroes changes nothing.
    var header = Bytes.fromHex("81fe%04x00000000".formatted(LARGE.length()));
    var call = header.concat(Bytes.of(LARGE.getBytes(UTF_8)));
    var pong = Bytes.fromHex("8a8000000000");
    try (var socket = askWithoutReading(upgrade)) {
      var out = socket.getOutputStream();
      // One response is below the limit, so its bytes stay buffered until the test has seen them.
      out.write(call.toArray());
      await().atMost(TIMEOUT).until(() -> readers.unsentBytes() > 0);

      out.write(call.concat(call).concat(call).concat(call).toArray());
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertThatIOException().isThrownBy(() -> out.write(pong.toArray())));
    }
    await().atMost(TIMEOUT).until(() -> readers.unsentBytes() == 0);
  }

  /** Returns when the response has begun. */
  private static Socket askWithoutReading(String request) throws IOException {
    var socket = new Socket();
    socket.setReceiveBufferSize(4096);
    socket.connect(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), sequencer.base().getPort()));
    socket.getOutputStream().write(request.getBytes(UTF_8));
    await().atMost(TIMEOUT).until(() -> socket.getInputStream().available() > 0);
    return socket;
  }

  private static boolean isCutOff(Socket socket, int length) {
    try {
      return socket.getInputStream().readNBytes(length).length < length;
    } catch (IOException _) {
      return true;
    }
  }

  @Test
  void aWebSocketCarriesALargeResponseInSmallFramesAndStaysOpen() {
    var responses = overWebSocket(2, LARGE, CHAIN_ID);

    assertThat(responses.getFirst().path("result").asString()).hasSize(5_400_002);
    assertThat(responses.getLast().has("result")).isTrue();
  }

  @Test
  void notificationsGetNoResponses() {
    for (var body : List.of(NOTIFICATION, "[" + NOTIFICATION + ",{\"method\":\"none\"}]")) {
      var response = sequencer.service().raw().post("/", body);
      assertThat(response.status()).isEqualTo(204);
      assertThat(response.text()).isEmpty();
    }
    assertThat(sequencer.post("[" + NOTIFICATION + "," + CHAIN_ID + "]")).hasSize(1);
    assertThat(sequencer.post("{\"id\":null,\"method\":\"eth_chainId\"}").has("result")).isTrue();
    assertThat(overWebSocket(1, NOTIFICATION, CHAIN_ID).getFirst().path("id").asInt(0)).isOne();
  }

  @Test
  void aCallGetsNoMoreGasThanATransactionCanHave() {
    var returnsItsGas = "0x5a5f5260205ff3";
    for (var fields : List.of(Map.<String, String>of(), Map.of("gas", "0xffffffffffffffff"))) {
      var gas = sequencer.post(callOf(returnsItsGas, fields)).required("result").asString();
      assertThat(Long.decode(gas)).isBetween(16_700_000L, 1L << 24);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          eth_call | [{"Gas":"0xffffffff"}] | write Gas as gas
          eth_estimateGas | [{"gaſ":"0xffffffff"}] | as gas
          eth_call | [{},"latest",{},{"number":"0x2"}] | a block's number
          eth_fillTransaction | [{"blobs":["0x00"]}] | no blobs
          eth_call | [{"blobs":["0x00"]}] | no blobs
          eth_call | [null] | a call is an object
          eth_fillTransaction | [{"gas":"0x5208","GAS":null}] | write GAS as gas
          eth_feeHistory | ["0X400","latest",[50]] | a number of blocks
          eth_getLogs | [{"FromBlock":"0x0"}] | write FromBlock as fromBlock
          eth_getLogs | [{"fromBlock":"0x0","toBlock":"0xffffff"}] | beyond current head
          """)
  void refusesWorkThatWouldEscapeTheLimits(String method, String parameters, String words) {
    var response =
        sequencer.post("{\"id\":1,\"method\":\"%s\",\"params\":%s}".formatted(method, parameters));

    assertThat(response.at("/error/code").asInt()).isEqualTo(-32602);
    assertThat(response.at("/error/message").asString()).contains(words);
  }

  @Test
  void boundsFiltersAndGivesTheirCapacityBack() {
    var wide = Map.of("address", Collections.nCopies(65, TARGET));
    assertThat(sequencer.call("eth_newFilter", wide).at("/error/code").asInt()).isEqualTo(-32602);

    var ids =
        IntStream.range(0, 64)
            .mapToObj(_ -> sequencer.call("eth_newBlockFilter").required("result"))
            .toList();
    assertThat(sequencer.call("eth_newBlockFilter").at("/error/code").asInt()).isEqualTo(-32005);
    sequencer.call("eth_uninstallFilter", ids.getFirst());
    var id = sequencer.call("eth_newFilter", Map.of("fromBlock", "0x0")).required("result");
    assertThat(sequencer.call("eth_getFilterLogs", id).required("result")).isNotEmpty();
  }

  private static String callOf(String code, Map<String, String> fields) {
    var json = JsonMapper.shared();
    var call = json.createObjectNode().put("to", TARGET);
    fields.forEach(call::put);
    var parameters = List.of(call, "latest", Map.of(TARGET, Map.of("code", code)));
    return json.writeValueAsString(Map.of("id", 1, "method", "eth_call", "params", parameters));
  }

  /** This client refuses a frame over 1 MiB, as the console does. */
  private static List<JsonNode> overWebSocket(int responses, String... requests) {
    return HttpClient.newConnection()
        .websocket(WebsocketClientSpec.builder().maxFramePayloadLength(1 << 20).build())
        .uri(sequencer.base().resolve("/").toString())
        .handle((in, out) ->
            out.sendString(Flux.just(requests))
                .then()
                .thenMany(in.aggregateFrames(8 << 20).receive().asString().take(responses)))
        .map(JsonMapper.shared()::readTree)
        .collectList()
        .blockOptional()
        .orElseThrow();
  }
}
