package network.superblock.clients.execution.opstack;

import static network.superblock.clients.execution.engine.EngineJson.MAPPER;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient.Call;
import network.superblock.protocol.queue.AccountStates;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Forwards users' reads to an OP rollup's client. On op-reth the tag {@code pending} means the last
 * block built. That block is often speculative and its xTs may still abort, so users get {@code
 * latest} instead. op-geth does the same by default.
 */
record PublicReads(EthereumRpc rpc, Function<Address, List<Long>> mempoolNonces) {

  /**
   * How many blocks back users may request a state proof. Older proofs are expensive, because
   * op-reth computes them by undoing each later block in memory.
   */
  private static final int OLDEST_PROOF = 128;

  private static final String NONCE = "eth_getTransactionCount";
  private static final String BALANCE = "eth_getBalance";
  private static final JsonNode LATEST = StringNode.valueOf("latest");

  JsonNode read(String method, Object... parameters) {
    JsonNode given = MAPPER.valueToTree(parameters);
    var adopted = given.valueStream().map(it -> isPending(it) ? LATEST : it).toList();
    if (method.equals("eth_getProof") && adopted.size() > 2) {
      requireRecent(adopted.get(2));
    }
    return method.equals(NONCE) && isPending(given.path(1))
        ? StringNode.valueOf(Hex.of(sender(given.path(0)).nonce()))
        : rpc.forward(method, adopted.toArray());
  }

  /**
   * Returns true if a parameter refers to the pending block. op-reth accepts tags in any letter
   * case, and inside an object (EIP-1898).
   */
  private static boolean isPending(JsonNode block) {
    var tag = block.isObject() ? block.path("blockNumber") : block;
    return tag.isString() && tag.stringValue().equalsIgnoreCase("pending");
  }

  /**
   * Returns an account's pending nonce and latest balance for a user. op-reth's pending state may
   * come from a candidate block whose xTs can still abort. So if the account's pending balance
   * differs from its latest one, we derive the nonce from the mempool instead.
   */
  AccountStates.State sender(JsonNode account) {
    var responses =
        rpc.forwardAll(
            List.of(
                Call.of(NONCE, account, "pending"),
                Call.of(BALANCE, account, "pending"),
                Call.of(BALANCE, account, LATEST)));
    var balance = new Wei(Hex.integer(responses.get(2)));
    if (responses.get(1).equals(responses.get(2))) {
      return new AccountStates.State(Hex.quantity(responses.get(0)), balance);
    }
    var waiting = Set.copyOf(mempoolNonces.apply(Hex.address(account)));
    var next = Hex.quantity(rpc.forward(NONCE, account, LATEST));
    while (waiting.contains(next)) {
      next++;
    }
    return new AccountStates.State(next, balance);
  }

  private void requireRecent(JsonNode block) {
    var name =
        Hex.field(block, "blockHash").or(() -> Hex.field(block, "blockNumber")).orElse(block);
    if (name.isNull()) {
      return;
    }
    var isHash =
        block.has("blockHash")
            || (name.isString() && name.stringValue().matches("0x\\p{XDigit}{64}"));
    var header = rpc.forward(isHash ? "eth_getHeaderByHash" : "eth_getHeaderByNumber", name);
    if (header.isNull()
        || Hex.quantity(rpc.forward("eth_blockNumber")) - Hex.quantity(header.path("number"))
            >= OLDEST_PROOF) {
      throw JsonRpcException.invalidParams(
          "this node proves only its last " + OLDEST_PROOF + " blocks");
    }
  }
}
