package network.superblock.clients.execution.geth;

import static network.superblock.clients.execution.TestClient.ALICE;
import static network.superblock.clients.execution.TestClient.CHAIN;
import static network.superblock.clients.execution.TestClient.GENESIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.ExecutionClientContract;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus.Invalid;
import network.superblock.clients.execution.PayloadStatus.Valid;
import network.superblock.clients.execution.TestClient;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.GethOptions;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.service.lifecycle.UnavailableException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("acceptance")
class GethClientTest extends ExecutionClientContract {

  private static final InstantSource CLOCK = InstantSource.system();

  private final List<Geth> started = new ArrayList<>();

  @Override
  protected TestClient start() {
    assumeTrue(Geth.isInstalled(), "geth is missing: CONTRIBUTING.md says how to build it");
    var geth = Geth.start(GethOptions.of(GENESIS));
    started.add(geth);
    var client = new GethClient(engine(geth, token(geth)), rpc(geth), CHAIN);
    return new TestClient(client, geth.node(), geth::close);
  }

  /** The one behind {@link #client}: the contract starts more. */
  private Geth geth() {
    return started.getFirst();
  }

  private static EngineToken token(Geth geth) {
    return EngineToken.of(geth.jwtSecret(), CLOCK);
  }

  private static JsonRpcClient engine(Geth geth, EngineToken token) {
    return TestNodes.client(geth.engine(), token, Duration.ofSeconds(30));
  }

  private static JsonRpcClient rpc(Geth geth) {
    return TestNodes.client(geth.node().rpc());
  }

  /** Anyone may ask the consensus layer for something, and the block's RLP does not hold it. */
  @Test
  void aBlockGoesTogetherWithItsRequests() {
    // A withdrawal request (EIP-7002): a validator's key, an amount, and the fee of 1 wei.
    var contract = Address.fromHex("00000961ef480eb55e80d19ad83579a64c007002");
    var asking =
        TestClient.sign(
            ALICE,
            node.nonce(ALICE),
            Optional.of(contract),
            Bytes.fromHex("ab".repeat(48) + "00".repeat(8)),
            1,
            300_000);

    var payload = build(List.of(asking));

    assertThat(payload.requests()).hasSize(1);
    assertThat(client.execute(new Payload(payload.block(), List.of()))).isInstanceOf(Invalid.class);
    assertThat(client.execute(payload)).isEqualTo(new Valid());
  }

  /** Geth takes 32 blocks back at once, and none before it was told a head since its start. */
  @Test
  void goesBackFarAndRightAfterARestart() {
    var old = adopt(List.of());
    var later = new ArrayList<Payload>();
    for (var i = 0; i < 40; i++) {
      later.add(adopt(List.of()));
    }

    assertThat(client.adopt(old)).isEqualTo(new Valid());
    assertThat(client.head()).isEqualTo(old.header());

    for (var payload : later.subList(0, 3)) {
      assertThat(client.adopt(payload)).isEqualTo(new Valid());
    }
    node.process().stop();
    node.process().start();
    assertThat(client.head()).isEqualTo(later.get(2).header());
    assertThat(client.adopt(later.getFirst())).isEqualTo(new Valid());
    assertThat(client.head()).isEqualTo(later.getFirst().header());
  }

  @Test
  void saysWhatToDoAboutAWrongSecret() {
    var other = new EngineToken(Hash32.fromHex("5e".repeat(32)), CLOCK);
    var stranger = new GethClient(engine(geth(), other), rpc(geth()), CHAIN);

    assertFault(stranger::head, "--authrpc.jwtsecret");
  }

  /** The token is good for a minute. */
  @Test
  void saysWhatToDoAboutAWrongClock() {
    InstantSource late = () -> CLOCK.instant().minus(Duration.ofMinutes(5));
    var slow = EngineToken.of(geth().jwtSecret(), late);

    assertFault(new GethClient(engine(geth(), slow), rpc(geth()), CHAIN)::head, "stale token");
  }

  @Test
  void saysWhatToDoAboutAnotherChain() {
    var other = new ChainId(88_888);
    var client = new GethClient(engine(geth(), token(geth())), rpc(geth()), other);

    assertFault(client::head, "runs chain 77777, not 88888");
  }

  /** The Engine API's own endpoint serves no building, as a geth without the option. */
  @Test
  void saysWhatToDoAboutAMissingMethod() {
    var engine = engine(geth(), token(geth()));
    var client = new GethClient(engine, engine, CHAIN);

    assertThat(client.head()).isEqualTo(this.client.head());
    assertFault(
        () -> client.build(next(), List.of()),
        "start geth 1.17.10 or newer with --http.api eth,debug,txpool,testing");
  }

  private static void assertFault(ThrowingCallable call, String message) {
    assertThatExceptionOfType(WrongClientException.class)
        .isThrownBy(call)
        .withMessageContaining(message);
  }

  @Test
  void saysThatTheClientIsAwayOrSlow() {
    var nobody = TestNodes.client(URI.create("http://127.0.0.1:1"));
    assertThatExceptionOfType(UnavailableException.class)
        .isThrownBy(new GethClient(nobody, nobody, CHAIN)::head)
        .withMessageContaining("check that it runs, and its address");

    node.process().pause();
    try {
      // Its threads stop one after the other, so it may still answer at first.
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> {
            var inHaste = TestNodes.client(geth().engine(), token(geth()), Duration.ofMillis(100));
            assertThatExceptionOfType(UnavailableException.class)
                .isThrownBy(new GethClient(inHaste, inHaste, CHAIN)::head)
                .withMessageContaining("look at its load and its log");
          });
    } finally {
      node.process().resume();
    }
  }

  /** An anvil has no Engine API at all. */
  @Test
  void saysThatAnAnvilIsNoGeth() {
    try (var anvil = EthereumNode.start(NodeOptions.l2(CHAIN.value()).from(GENESIS))) {
      var rpc = TestNodes.client(anvil.rpc());
      var client = new GethClient(rpc, rpc, CHAIN);
      var payload = build(List.of());

      assertFault(() -> client.execute(payload), "start geth");
    }
  }
}
