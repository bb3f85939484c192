package network.superblock.clients.execution.anvil;

import static network.superblock.clients.execution.TestClient.ALICE;
import static network.superblock.clients.execution.TestClient.CHAIN;
import static network.superblock.clients.execution.TestClient.GENESIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.clients.execution.ExecutionClientContract;
import network.superblock.clients.execution.PayloadStatus.Valid;
import network.superblock.clients.execution.TestClient;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Bytes;
import org.junit.jupiter.api.Test;

class AnvilClientTest extends ExecutionClientContract {

  @Override
  protected TestClient start() {
    var node = EthereumNode.start(NodeOptions.l2(CHAIN.value()).from(GENESIS));
    var client = new AnvilClient(TestNodes.client(node.rpc()), CHAIN);
    return new TestClient(client, node, node::close);
  }

  /** By itself a restarted anvil loses the code of contracts when it goes back. */
  @Test
  void keepsItsContractsWhenItGoesBackAfterARestart() {
    var code = Bytes.fromHex("6001");
    var creation = node.create(ALICE, code);
    var old = adopt(List.of(creation));
    var sibling = build(List.of());
    adopt(List.of(node.pay(ALICE, ALICE.address())));

    node.process().stop();
    node.process().start();
    assertThat(client.adopt(sibling)).isEqualTo(new Valid());

    assertThat(client.block(old.header().number())).contains(old.header());
    var contract =
        node.ask("eth_getTransactionReceipt", creation.hash().toString())
            .get("contractAddress")
            .asString();
    assertThat(node.ask("eth_getCode", contract, "latest").asString()).isEqualTo(code.toString());
  }
}
