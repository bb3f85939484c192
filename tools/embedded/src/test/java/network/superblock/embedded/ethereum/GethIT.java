package network.superblock.embedded.ethereum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.math.BigInteger;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ForkedJvm;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("acceptance")
class GethIT {

  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final long GENESIS_TIME = 1_700_000_000;
  private static final String FIRST_TEST_ACCOUNT = "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266";
  private static final Address CONTRACT = Address.fromHex("0x" + "c0".repeat(20));
  private static final Hash32 SLOT = Hash32.fromHex("07".repeat(32));

  @TempDir private Path directory;

  @BeforeAll
  static void needsGeth() {
    assumeTrue(
        Geth.isInstalled(),
        "needs geth: go install github.com/ethereum/go-ethereum/cmd/geth@v1.17.12");
  }

  @Test
  void theGenesisHoldsWhatIsAskedFor() throws Exception {
    var contract =
        new GethOptions.Account(
            BigInteger.TWO, 5, Bytes.fromHex("6001"), new TreeMap<>(Map.of(SLOT, SLOT)));
    var accounts = new TreeMap<>(Map.of(CONTRACT, contract));
    try (var geth = Geth.start(options().with(accounts))) {
      var user = new NodeClient(geth.node().rpc());

      assertThat(user.balance(Address.fromHex(FIRST_TEST_ACCOUNT)))
          .isEqualTo(new Wei(BigInteger.TEN.pow(24)));
      assertThat(user.balance(CONTRACT)).isEqualTo(Wei.of(2));
      var contractAddress = CONTRACT.toString();
      assertThat(user.call("eth_getCode", contractAddress, "latest").asString())
          .isEqualTo("0x6001");
      assertThat(
              user.call("eth_getStorageAt", contractAddress, SLOT.toString(), "latest").asString())
          .isEqualTo(SLOT.toString());
      var genesis = user.call("eth_getBlockByNumber", "0x0", false);
      assertThat(genesis.get("timestamp").asString()).isEqualTo("0x6553f100");
      assertThat(genesis.get("gasLimit").asString()).isEqualTo("0x3938700");
      // Osaka has added this precompile (EIP-7951).
      assertThat(user.call("eth_config").at("/current/precompiles").has("P256VERIFY")).isTrue();
    }
  }

  @Test
  void theChainSurvivesARestartAndTheNodeComesBackAfterAKill() throws Exception {
    try (var geth = Geth.start(options().keptIn(directory))) {
      makeBlock(geth, 1);
      geth.node().stop();
      geth.node().start();
      assertThat(new NodeClient(geth.node().rpc()).height()).isEqualTo(1);

      geth.node().kill();
      geth.node().awaitResponse();
    }
    try (var again = Geth.start(options().keptIn(directory))) {
      assertThat(again.node().chainId()).isEqualTo(77_777);
    }
  }

  @Test
  void theEngineApiRespondsToNobodyWithoutAToken() throws Exception {
    try (var geth = Geth.start(options())) {
      assertThat(Files.readString(geth.jwtSecret())).matches("[0-9a-f]{64}");
      var request = HttpRequest.newBuilder(geth.engine()).POST(BodyPublishers.ofString("{}"));
      try (var client = HttpClient.newHttpClient()) {
        assertThat(client.send(request.build(), BodyHandlers.ofString()).statusCode())
            .isEqualTo(401);
      }
    }
  }

  @Test
  void endsWithItsJvm() throws Exception {
    try (var jvm = ForkedJvm.start(GethIT.class, directory.toString())) {
      jvm.awaitReady();
      var pid = Files.readString(directory.resolve("geth.pid")).strip();
      var process = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
      assertThat(process.isAlive()).isTrue();
      jvm.kill();

      // It may stay a zombie, which has no command line.
      await().atMost(LIMIT).pollInSameThread().until(() -> process.info().arguments().isEmpty());
    }
  }

  /** Runs in the JVM that is killed. */
  public static void main(String[] arguments) {
    var _ = Geth.start(options().keptIn(Path.of(arguments[0])));
    ForkedJvm.reportReady("");
    ForkedJvm.awaitKill();
  }

  private static GethOptions options() {
    return GethOptions.of(Genesis.of(77_777).at(Instant.ofEpochSecond(GENESIS_TIME)));
  }

  private static void makeBlock(Geth geth, long number) {
    var zero = "0x" + "00".repeat(32);
    var attributes =
        Map.of(
            "timestamp",
            "0x" + Long.toHexString(GENESIS_TIME + number),
            "prevRandao",
            zero,
            "withdrawals",
            List.of(),
            "suggestedFeeRecipient",
            CONTRACT.toString(),
            "parentBeaconBlockRoot",
            zero);
    JsonRpcClient.of(geth.node().rpc()).call("testing_commitBlockV1", attributes, List.of(), "0x");
  }
}
