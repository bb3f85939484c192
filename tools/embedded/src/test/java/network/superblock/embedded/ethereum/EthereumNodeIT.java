package network.superblock.embedded.ethereum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.StartFailedException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("acceptance")
class EthereumNodeIT {

  private static final String RECEIVER = "0x00000000000000000000000000000000000000aa";
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir private Path directory;

  @Test
  void theChainSurvivesARestartAndCanStillBeRolledBack() throws Exception {
    var genesis = Genesis.of(77_777).at(Instant.ofEpochSecond(1_700_000_000));
    var options = NodeOptions.l2(77_777).from(genesis).keptIn(directory);
    try (var node = EthereumNode.start(options)) {
      var user = new NodeClient(node.rpc());
      for (var i = 0; i < 3; i++) {
        pay(user, RECEIVER);
      }
      options = options.on(node.port());
    }

    try (var node = EthereumNode.start(options)) {
      var user = new NodeClient(node.rpc());

      assertThat(node.chainId()).isEqualTo(77_777);
      assertThat(user.height()).isEqualTo(3);
      assertThat(user.balance(Address.fromHex(RECEIVER))).isEqualTo(Wei.of(3));
      user.call("anvil_rollback", 2);
      assertThat(user.balance(Address.fromHex(RECEIVER))).isEqualTo(Wei.of(1));
      assertThat(user.call("eth_getBlockByNumber", "0x0", false).get("timestamp").asString())
          .isEqualTo("0x6553f100");
    }
  }

  @Test
  void comesBackAfterAKillAndCanBePausedAndStopped() throws Exception {
    var options = NodeOptions.l2(88_888).mining(new Mining.EveryTransaction()).keptIn(directory);
    try (var node = EthereumNode.start(options)) {
      var user = new NodeClient(node.rpc());
      pay(user, RECEIVER);
      var state = directory.resolve("state.json");
      await().atMost(LIMIT).pollInSameThread().until(() -> contains(state, RECEIVER.substring(2)));

      node.kill();
      node.awaitResponse();
      assertThat(user.balance(Address.fromHex(RECEIVER))).isEqualTo(Wei.of(1));

      node.pause();

      // Its threads stop one after the other.
      await().atMost(LIMIT).pollInSameThread().until(() -> !node.responds());
      node.resume();
      node.awaitResponse();

      node.stop();
      assertThatExceptionOfType(IllegalStateException.class)
          .isThrownBy(node::kill)
          .withMessage("the node is stopped");
      node.start();
      assertThat(user.balance(Address.fromHex(RECEIVER))).isEqualTo(Wei.of(1));
    }
  }

  @Test
  void minesByItselfAtTheGivenInterval() throws Exception {
    try (var node = EthereumNode.start(NodeOptions.l1(900, Duration.ofMillis(100)))) {
      var user = new NodeClient(node.rpc());

      await().atMost(LIMIT).pollInSameThread().until(() -> user.height() >= 3);
    }
  }

  @Test
  void refusesATakenPortAndATakenDirectory() {
    var options = NodeOptions.l2(77_777).keptIn(directory);
    try (var node = EthereumNode.start(options)) {
      assertThatExceptionOfType(StartFailedException.class)
          .isThrownBy(() -> EthereumNode.start(NodeOptions.l2(88_888).on(node.port())))
          .withMessageContaining("port " + node.port().number() + " is in use");
      assertThatExceptionOfType(StartFailedException.class)
          .isThrownBy(() -> EthereumNode.start(options))
          .withMessage("another node is using " + directory + ": stop it first");
    }
  }

  @Test
  void saysWhatTheNodeSaidWhenItDoesNotStart() throws IOException {
    Files.writeString(directory.resolve("state.json"), "{\"accounts\":1}");

    assertThatExceptionOfType(StartFailedException.class)
        .isThrownBy(() -> EthereumNode.start(NodeOptions.l2(77_777).keptIn(directory)))
        .withMessageContaining("anvil did not start on port")
        .withMessageContaining("state.json");
  }

  private static boolean contains(Path file, String text) {
    try {
      return Files.exists(file) && Files.readString(file).contains(text);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Mines a block that sends one wei to the account. */
  static void pay(NodeClient node, String to) {
    var from = node.call("eth_accounts").get(0).asString();
    node.call("eth_sendTransaction", Map.of("from", from, "to", to, "value", "0x1"));
    node.call("evm_mine");
  }
}
