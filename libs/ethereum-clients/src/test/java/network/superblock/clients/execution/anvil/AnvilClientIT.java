package network.superblock.clients.execution.anvil;

import static network.superblock.clients.execution.TestClient.ALICE;
import static network.superblock.clients.execution.TestClient.CHAIN;
import static network.superblock.clients.execution.TestClient.GENESIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.zip.GZIPInputStream;
import network.superblock.clients.execution.ExecutionClientContract;
import network.superblock.clients.execution.PayloadStatus.Valid;
import network.superblock.clients.execution.TestClient;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

@Tag("acceptance")
class AnvilClientIT extends ExecutionClientContract {

  @Override
  protected TestClient start() {
    var node = EthereumNode.start(NodeOptions.l2(CHAIN.value()).from(GENESIS));
    var client = new AnvilClient(TestNodes.client(node.rpc()), CHAIN);
    return new TestClient(client, node, node::close);
  }

  @Override
  protected BigInteger leastBaseFee() {
    return BigInteger.valueOf(10_000_000);
  }

  @Test
  void keepsOldBlockHashesOutOfTheStatesThatAnvilSaves() throws IOException {
    node.ask("anvil_mine", 511 - client.head().number().value());
    var block = adopt(List.of(node.pay(ALICE, ALICE.address())));
    assertThat(client.head()).isEqualTo(block.header());
    adopt(List.of());

    var dump = Bytes.fromHex(node.ask("anvil_dumpState", true).asString()).toArray();
    var saved = JsonMapper.shared().readTree(new GZIPInputStream(new ByteArrayInputStream(dump)));
    assertThat(saved.required("historical_states"))
        .filteredOn(state -> state.required(0).asString().equals(block.hash().toString()))
        .singleElement()
        .satisfies(state -> assertThat(state.at("/1/block_hashes").size()).isBetween(256, 260));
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
