package network.superblock.clients.l1;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.contracts.RegistryContract;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;

/** An L1 with a registry, whose blocks a test mines by hand; two blocks later they are final. */
public final class L1Chain {

  public static final Address OWNER = Address.fromHex("0x" + "ac".repeat(20));

  private final JsonRpcClient rpc;
  private final Address registry;

  public L1Chain(EthereumNode node) {
    this.rpc = TestNodes.client(node.rpc());
    rpc.call("anvil_setBalance", OWNER.toString(), "0xde0b6b3a7640000");
    rpc.call("anvil_impersonateAccount", OWNER.toString());
    this.registry =
        Address.fromHex(
            receipt(Map.of("data", RegistryContract.creation(OWNER).toString()))
                .get("contractAddress")
                .asString());
  }

  public Address registry() {
    return registry;
  }

  /** Sends the owner's transaction and mines it. */
  public void own(Bytes input) {
    receipt(Map.of("to", registry.toString(), "data", input.toString()));
  }

  public void mine(int blocks) {
    for (var i = 0; i < blocks; i++) {
      rpc.call("evm_mine");
    }
  }

  /** Replaces the last blocks by empty ones; what they held is forgotten. */
  void reorg(int depth) {
    rpc.call("anvil_reorg", depth, List.of());
  }

  private JsonNode receipt(Map<String, String> transaction) {
    var sent = new HashMap<>(transaction);
    sent.put("from", OWNER.toString());
    sent.put("gas", "0x989680");
    var hash = rpc.callOnce("eth_sendTransaction", sent).asString();
    mine(1);
    var receipt = rpc.call("eth_getTransactionReceipt", hash);
    if (!receipt.get("status").asString().equals("0x1")) {
      throw new IllegalStateException("reverted: " + receipt);
    }
    return receipt;
  }
}
