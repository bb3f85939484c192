package network.superblock.embedded.ethereum;

import java.util.Map;
import network.superblock.jsonrpc.JsonRpcClient;

/** Pays and reads balances at a node. Numbers are in hex, as the node writes them. */
record NodeUser(JsonRpcClient rpc) {

  NodeUser(EthereumNode node) {
    this(JsonRpcClient.of(node.rpc()));
  }

  /** Mines a block that sends one wei to the account. */
  void pay(String to) {
    var from = rpc.call("eth_accounts").get(0).asString();
    rpc.call("eth_sendTransaction", Map.of("from", from, "to", to, "value", "0x1"));
    rpc.call("evm_mine");
  }

  String balance(String account) {
    return rpc.call("eth_getBalance", account, "latest").asString();
  }

  String height() {
    return rpc.call("eth_blockNumber").asString();
  }
}
