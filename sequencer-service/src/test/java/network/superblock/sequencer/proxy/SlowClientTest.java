package network.superblock.sequencer.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.execution.opstack.ForkSchedule;
import network.superblock.clients.execution.opstack.OpClient;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.embedded.Port;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.sequencer.SequencerProperties;
import network.superblock.sequencer.building.CoordinatorAccount;
import network.superblock.sequencer.disk.DataDirectory;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.SequencerInput.PayloadRequested;
import network.superblock.sequencer.domain.client.CommandResponse.HeadIs;
import network.superblock.sequencer.domain.standalone.BlockClock;
import network.superblock.sequencer.fork.ForkStatus;
import network.superblock.sequencer.proxy.engine.EngineCall;
import network.superblock.sequencer.proxy.engine.EngineResponse;
import network.superblock.sequencer.status.SequencerMonitor;
import network.superblock.service.clock.ManualClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The test plays a client that is slow to build or to sync. Its chain has no mailbox. */
class SlowClientTest {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final ChainId CHAIN = new ChainId(1);
  private static final Address ANYBODY = Address.fromHex("11".repeat(20));
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir Path folder;

  private final ManualClock clock = new ManualClock(NOW);
  private final MeterRegistry meters = new SimpleMeterRegistry();
  private volatile BlockHeader head = blockOf(NOW);
  private volatile String newTransactions = "[]";
  private long parents;
  private HttpServer client;
  private EngineProxy proxy;
  private BlockTranslator blocks;

  @BeforeEach
  void startClientAndProxy() throws IOException {
    var loopback = InetAddress.getLoopbackAddress();
    client = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
    client.createContext(
        "/",
        exchange -> {
          var response = JSON.writeValueAsBytes(respond(JSON.readTree(exchange.getRequestBody())));
          exchange.sendResponseHeaders(200, response.length);
          exchange.getResponseBody().write(response);
          exchange.close();
        });
    client.start();
    var url = URI.create("http://127.0.0.1:" + client.getAddress().getPort());
    var address = new InetSocketAddress(loopback, Port.findFree().number());
    var token = new EngineToken(Hash32.ZERO, clock);
    proxy =
        new EngineProxy(
            address, url, url, token, new DataDirectory(folder), ANYBODY, ANYBODY, Duration.ZERO);
    proxy.forks().noteSchedule(new ForkSchedule(Optional.empty()));
    var rpc = JsonRpcClient.of(url);
    var settings = Map.of("coordinator-key", "22".repeat(32), "mailbox", ANYBODY);
    var sequencer =
        new Binder(new MapConfigurationPropertySource(settings))
            .bindOrCreate("", SequencerProperties.class);
    blocks =
        new BlockTranslator(
            new OpClient(rpc, rpc, CHAIN), new CoordinatorAccount(sequencer, CHAIN));
  }

  @AfterEach
  void stop() {
    proxy.close();
    client.stop(0);
  }

  @Test
  void theSequencerDecidesWithoutTheClientsBlockIfItDoesNotNeedIt() throws InterruptedException {
    awaitAJobThatFetchesTheClientsBlock();

    assertThat(callsBeforeTheDecision(false)).isZero();
  }

  @Test
  void theSequencerNeverWaitsForABlockThatCouldHoldALeg() throws InterruptedException {
    awaitAJobThatFetchesTheClientsBlock();

    newTransactions =
        "[{'hash':'%s','accessList':[{'address':'%s','storageKeys':['%1$s','%1$s']}]}]"
            .formatted(Hash32.ZERO, ANYBODY)
            .replace('\'', '"');

    assertThat(callsBeforeTheDecision(true)).isZero();
    assertThat(callsBeforeTheDecision(true)).isZero();
  }

  /** On a busy machine, a reading of the mempool may time out. */
  private void awaitAJobThatFetchesTheClientsBlock() {
    await().atMost(TIMEOUT).pollInSameThread().until(() -> callsBeforeTheDecision(true) == 1);
  }

  /** Counts how often one getPayload waits for the client before the sequencer hears of it. */
  private int callsBeforeTheDecision(boolean needsClientsBlock) throws InterruptedException {
    var calls = new AtomicInteger();
    var before = new AtomicInteger();
    var own = EngineResponse.text(200, "the client's block");
    Supplier<EngineResponse> forward =
        () -> {
          calls.incrementAndGet();
          return own;
        };
    var attributes =
        JSON.createObjectNode()
            .put("timestamp", "0x2")
            .put("suggestedFeeRecipient", ANYBODY.toString())
            .put("prevRandao", Hash32.ZERO.toString());
    attributes.putArray("transactions");
    var parent = Hash32.fromHex("%064x".formatted(++parents));
    var job =
        Optional.of(new ForkChoice.Job("0x01", parent, attributes, new ForkStatus.Supported()));
    try (var source = new OpNodeSequencer(proxy, blocks, clock, (_, _) -> {})) {
      source.begin(
          new HeadIs(head.ref(), head.timestamp()),
          (_, input) -> {
            before.set(calls.get());
            source.respond(((PayloadRequested) input).request(), new PayloadResponse.ClientsOwn());
          });
      source.needsClientsBlock(needsClientsBlock);
      var call = new EngineCall("{}".getBytes(UTF_8));
      assertThat(source.getPayload(call, job, forward)).isSameAs(own);
    }
    assertThat(calls).hasValue(1);
    return before.get();
  }

  /** The mailbox may be in a block that the client has not reached, and then the mode is on. */
  @Test
  void aSequencerWithoutAModeStoresNoneUntilItsClientHasSynced() {
    head = blockOf(NOW.minus(Duration.ofHours(1)));
    var modes = modeSwitch();
    modes.start();
    try {
      assertThat(folder.resolve("mode")).doesNotExist();

      head = blockOf(NOW);

      await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertThat(folder.resolve("mode")).hasContent("observe"));
    } finally {
      modes.stop();
    }
  }

  @SuppressWarnings("NullAway") // The mode observe starts no sequencer and reads no registry.
  private ModeSwitch modeSwitch() {
    var any = Duration.ofSeconds(2);
    var settings = new OpStackProperties(1, URI.create("http://127.0.0.1:1"), any, any, null);
    var monitor = new SequencerMonitor(CHAIN, new BlockClock(any, ANYBODY), null, meters, clock);
    var data = new DataDirectory(folder);
    return new ModeSwitch(proxy, settings, any, data, null, blocks, monitor, meters, clock);
  }

  private JsonNode respond(JsonNode call) {
    if (call.isArray()) {
      return JSON.createArrayNode().addAll(call.valueStream().map(this::respond).toList());
    }
    var response = JSON.createObjectNode().put("jsonrpc", "2.0").set("id", call.get("id"));
    return switch (call.path("method").asString()) {
      case "eth_chainId" -> response.put("result", Hex.of(CHAIN.value()));
      case "eth_getCode" -> response.put("result", "0x");
      case "eth_newPendingTransactionFilter" -> response.put("result", "0x1");
      case "eth_getFilterChanges" -> response.set("result", JSON.readTree(newTransactions));
      case "txpool_content" -> response.set("result", JSON.readTree("{\"pending\":{}}"));
      case "eth_getTransactionByHash" -> response.set("result", JSON.createObjectNode());
      default -> response.set("result", jsonOf(head));
    };
  }

  private static BlockHeader blockOf(Instant timestamp) {
    var zero = Hash32.ZERO;
    return new BlockHeader(
        zero,
        ANYBODY,
        zero,
        zero,
        zero,
        Bytes.of(new byte[256]),
        BigInteger.ZERO,
        new BlockNumber(0),
        0,
        0,
        timestamp,
        Bytes.EMPTY,
        zero,
        Bytes.of(new byte[8]),
        BigInteger.ZERO,
        zero,
        0,
        0,
        zero,
        zero);
  }

  private static ObjectNode jsonOf(BlockHeader block) {
    var json =
        JSON.createObjectNode()
            .put("hash", block.hash().toString())
            .put("timestamp", Hex.of(block.timestamp().getEpochSecond()))
            .put("miner", ANYBODY.toString())
            .put("logsBloom", "0x" + "00".repeat(256))
            .put("nonce", "0x" + "00".repeat(8))
            .put("extraData", "0x");
    Stream.of("parentHash", "stateRoot", "transactionsRoot", "receiptsRoot", "withdrawalsRoot")
        .forEach(name -> json.put(name, Hash32.ZERO.toString()));
    Stream.of("mixHash", "parentBeaconBlockRoot", "requestsHash")
        .forEach(name -> json.put(name, Hash32.ZERO.toString()));
    Stream.of("number", "difficulty", "gasLimit", "gasUsed", "baseFeePerGas")
        .forEach(name -> json.put(name, "0x0"));
    return json.put("blobGasUsed", "0x0").put("excessBlobGas", "0x0");
  }
}
