package network.superblock.embedded.ethereum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import network.superblock.embedded.StartFailedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EthereumNodeTest {

  private static final String RECEIVER = "0x00000000000000000000000000000000000000aa";
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir private Path directory;

  @Test
  void theChainSurvivesARestartAndCanStillBeRolledBack() throws Exception {
    var genesis = Genesis.of(77_777).at(Instant.ofEpochSecond(1_700_000_000));
    var options = NodeOptions.l2(77_777).from(genesis).keptIn(directory);
    try (var node = EthereumNode.start(options)) {
      var user = new NodeUser(node);
      for (var i = 0; i < 3; i++) {
        user.pay(RECEIVER);
      }
      options = options.on(node.port());
    }

    try (var node = EthereumNode.start(options)) {
      var user = new NodeUser(node);

      assertThat(node.chainId()).isEqualTo(77_777);
      assertThat(user.height()).isEqualTo("0x3");
      assertThat(user.balance(RECEIVER)).isEqualTo("0x3");
      user.rpc().call("anvil_rollback", 2);
      assertThat(user.balance(RECEIVER)).isEqualTo("0x1");
      assertThat(user.rpc().call("eth_getBlockByNumber", "0x0", false).get("timestamp").asString())
          .isEqualTo("0x6553f100");
    }
  }

  @Test
  void comesBackAfterAKillAndCanBePausedAndStopped() throws Exception {
    var options = NodeOptions.l2(88_888).mining(new Mining.EveryTransaction()).keptIn(directory);
    try (var node = EthereumNode.start(options)) {
      var user = new NodeUser(node);
      user.pay(RECEIVER);
      var state = directory.resolve("state.json");
      await().atMost(LIMIT).pollInSameThread().until(() -> contains(state, RECEIVER.substring(2)));

      node.kill();
      node.awaitAnswer();
      assertThat(user.balance(RECEIVER)).isEqualTo("0x1");

      node.pause();

      // Its threads stop one after the other.
      await().atMost(LIMIT).pollInSameThread().until(() -> !node.answers());
      node.resume();
      node.awaitAnswer();

      node.stop();
      assertThatExceptionOfType(IllegalStateException.class)
          .isThrownBy(node::kill)
          .withMessage("the node is stopped");
      node.start();
      assertThat(user.balance(RECEIVER)).isEqualTo("0x1");
    }
  }

  @Test
  void minesByItselfAtTheGivenPace() throws Exception {
    try (var node = EthereumNode.start(NodeOptions.l1(900, Duration.ofMillis(100)))) {
      var user = new NodeUser(node);

      await().atMost(LIMIT).pollInSameThread().until(() -> Long.decode(user.height()) >= 3);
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
}
