package network.superblock.embedded.opstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.Port;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Shows that the chain and its faults work without any of our services. */
@Tag("nightly")
class OpChainIT {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final String USER = "0x" + "ab".repeat(20);
  private static final String L1_BLOCK = "0x4200000000000000000000000000000000000015";

  // The programs' logs stay after a failure.
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path data;

  @BeforeAll
  static void needsThePrograms() {
    assumeTrue(OpPrograms.ofThisProcess().areInstalled(), "see CONTRIBUTING.md for the OP Stack");
  }

  @Test
  void takesADepositAndPostsBlocksThatAReplicaDerives() {
    try (var l1 = OpChain.startL1();
        var chain = OpChain.start(l1, OpChainOptions.of(901).keptIn(data))) {
      chain.sequence(chain.client().engine());
      var rpc = JsonRpcClient.of(chain.client().node().rpc());

      chain.deposit(Address.fromHex(USER), Wei.of(7), 100_000, Bytes.EMPTY);

      await()
          .atMost(LIMIT)
          .until(() -> rpc.call("eth_getBalance", USER, "latest").asString().equals("0x7"));
      var feeScalars = rpc.call("eth_getStorageAt", L1_BLOCK, "0x3", "latest").asString();
      assertThat(feeScalars).contains("%08x%08x".formatted(1368, 810_949));
      var head = chain.node().unsafeHead();
      assertThat(chain.isDerivedFromL1(head)).isTrue();
      assertThat(
              chain.isDerivedFromL1(
                  new BlockRef(head.number(), chain.node().finalizedHead().hash())))
          .isFalse();
    }
  }

  @Test
  void aSavedChainGoesOnAfterItsL1HasRestarted() {
    var saved = NodeOptions.l1(900, OpChain.L1_INTERVAL).keptIn(data.resolve("l1"));
    var heads = new ArrayList<BlockRef>();
    for (var start = 0; start < 2; start++) {
      try (var l1 = EthereumNode.start(saved);
          var chain = OpChain.start(l1, OpChainOptions.of(901).keptIn(data.resolve("rollup")))) {
        chain.sequence(chain.client().engine());
        chain.deposit(Address.fromHex(USER), Wei.of(7), 100_000, Bytes.EMPTY);
        var goal = chain.node().unsafeHead().number().value() + 3;
        await().atMost(LIMIT).until(() -> chain.node().safeHead().number().value() > goal);
        heads.add(chain.node().unsafeHead());
        if (start > 0) {
          assertThat(heads).allMatch(chain::isDerivedFromL1);
        }
      }
    }
  }

  @Test
  void anL1ReorgReplacesBlocksAcrossAFork() {
    var options = OpChainOptions.of(901).keptIn(data).jovianAfter(Duration.ofSeconds(6));
    try (var l1 = OpChain.startL1();
        var chain = OpChain.start(l1, options)) {
      chain.sequence(chain.client().engine());
      await().atMost(LIMIT).until(() -> chain.node().unsafeHead().number().value() >= 10);
      var before = chain.node().unsafeHead();

      OpChain.reorgL1(4, List.of(chain));

      assertThat(chain.isDerivedFromL1(before)).isFalse();
      assertThat(chain.isDerivedFromL1(chain.node().unsafeHead())).isTrue();
    }
  }

  @Test
  void opConductorsLeaderMinesATransactionThatItsClientsPeerHasReceived() {
    try (var l1 = OpChain.startL1();
        var chain = OpChain.start(l1, OpChainOptions.of(901).keptIn(data))) {
      var clients = chain.startPeers(List.of("second", "third"));
      OpCluster.start(
          chain, clients.stream().map(it -> new OpCluster.Sequencer(it, it.engine())).toList());
      var user = SigningKey.fromHex("ab".repeat(32));
      var follower = new NodeClient(clients.getLast().node().rpc());
      chain.deposit(user.address(), Wei.of(1_000_000_000_000_000_000L), 100_000, Bytes.EMPTY);
      await().atMost(LIMIT).until(() -> !follower.balance(user.address()).equals(Wei.ZERO));

      follower.transact(user, Address.fromHex(USER), Bytes.EMPTY);

      assertThat(new NodeClient(chain.client().node().rpc()).minedNonce(user.address())).isOne();
    }
  }

  @Test
  void opConductorChangesTheLeaderWithoutReplacingABlock() {
    try (var l1 = OpChain.startL1();
        var chain = OpChain.start(l1, OpChainOptions.of(901).keptIn(data))) {
      var sequencers =
          Stream.of(
                  chain.client(),
                  chain.startClient("second", Port.FREE, Port.FREE),
                  chain.startClient("third", Port.FREE, Port.FREE))
              .map(client -> new OpCluster.Sequencer(client, client.engine()));
      var cluster = OpCluster.start(chain, sequencers.toList());
      var first = cluster.members().getFirst();
      var next = cluster.members().getLast();
      var before = first.node().unsafeHead();

      cluster.transferLead(first, next);

      var height = next.node().unsafeHead().number().value();
      await().atMost(LIMIT).until(() -> next.node().unsafeHead().number().value() > height + 1);
      assertThat(first.isSequencing()).isFalse();
      assertThat(chain.isDerivedFromL1(before)).isTrue();
      assertThat(chain.isDerivedFromL1(next.node().unsafeHead())).isTrue();
    }
  }
}
