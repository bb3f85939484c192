package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeClientIT {

  private static final Address USER = Address.fromHex("11".repeat(20));
  private static final Address OWNER = Address.fromHex("22".repeat(20));

  @Test
  void tellsAWaitingAMinedAndARevertedTransactionApart() {
    try (var anvil = AnvilNode.start(new ChainId(7))) {
      var node = new NodeClient("L1", "--l1", anvil.endpoint());
      node.call("anvil_setBalance", USER.toString(), "0xde0b6b3a7640000");

      var sent = node.sendAs(USER, Optional.empty(), RegistryContract.creation(OWNER), 9_000_000);
      assertThat(node.hasPending(USER)).isTrue();
      assertThatThrownBy(() -> node.awaitSuccess(sent, Duration.ofMillis(1), Duration.ZERO))
          .isInstanceOf(NodeException.Unreachable.class)
          .hasMessage("sent %s, but saw no receipt. Look it up at L1", sent);

      node.call("evm_mine");
      var registry = node.awaitSuccess(sent).created().orElseThrow();
      assertThat(node.read(registry, RegistryContract.owner())).isEqualTo(OWNER);
      assertThatThrownBy(() -> node.read(registry, RegistryContract.owner(), NodeClient.at(0)))
          .hasMessage("L1 has no contract at %s. Check --l1", registry);

      var halt = RegistryContract.haltXts(true);
      assertThatThrownBy(() -> node.estimate(USER, registry, halt))
          .hasMessageStartingWith("L1 refuses: OwnableUnauthorizedAccount(");
      var failing = node.sendAs(USER, Optional.of(registry), halt, 100_000);
      node.call("evm_mine");
      assertThat(node.blockOf(failing)).contains(2L);
      assertThatThrownBy(() -> node.awaitSuccess(failing))
          .isInstanceOf(NodeException.Refused.class)
          .hasMessage("L1 reverted the transaction %s", failing);
    }
  }

  @Test
  void readsManyBalancesInTheirOrder() {
    try (var anvil = AnvilNode.start(new ChainId(7))) {
      var node = new NodeClient(anvil.endpoint());
      node.call("anvil_setBalance", USER.toString(), "0xde0b6b3a7640000");
      var accounts = IntStream.range(0, 70).mapToObj(i -> i % 3 == 0 ? USER : OWNER).toList();

      assertThat(node.balances(accounts)).isEqualTo(accounts.stream().map(node::balance).toList());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'result':null",
        "'result':'0x-1'",
        "'result':'0xffffffffffffffff'",
        "'result':{}",
        "'error':{'message':'\\u001b[2J','data':'0xzz'}"
      })
  void aHostileResponseGivesAnErrorThatIsSafeToShow(String response) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          try (var out = exchange.getResponseBody()) {
            out.write(("{'id':1," + response + "}").replace('\'', '"').getBytes(UTF_8));
          }
        });
    server.start();
    try {
      var node = new NodeClient(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
      assertThatThrownBy(() -> node.nextNonce(USER))
          .isInstanceOf(NodeException.class)
          .hasMessageMatching("the node \\p{Print}+");
    } finally {
      server.stop(0);
    }
  }
}
