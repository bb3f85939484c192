package network.superblock.clients.execution.opstack;

import static network.superblock.clients.execution.engine.EngineJson.MAPPER;

import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Passes users' reads to an OP rollup's client. On op-reth the tag {@code pending} names the block
 * that was built last. That is often a trial, whose xTs may still abort, so users get {@code
 * latest} in its place. op-geth does the same by default.
 */
record PublicReads(EthereumRpc rpc) {

  /** op-reth undoes each later block in its memory for a proof. */
  private static final int OLDEST_PROOF = 128;

  private static final String NONCE = "eth_getTransactionCount";
  private static final JsonNode LATEST = StringNode.valueOf("latest");

  JsonNode read(String method, Object... parameters) {
    JsonNode given = MAPPER.valueToTree(parameters);
    var adopted = given.valueStream().map(it -> isPending(it) ? LATEST : it).toList();
    if (method.equals("eth_getProof") && adopted.size() > 2) {
      requireRecent(adopted.get(2));
    }
    var answer = rpc.forward(method, adopted.toArray());
    return method.equals(NONCE) && isPending(given.path(1))
        ? pendingNonce(given.path(0), answer)
        : answer;
  }

  /** op-reth reads a tag in any case, also inside an object (EIP-1898). */
  private static boolean isPending(JsonNode block) {
    var tag = block.isObject() ? block.path("blockNumber") : block;
    return tag.isString() && tag.stringValue().equalsIgnoreCase("pending");
  }

  /** Believes a higher pending nonce only as far as the mempool bears it out. */
  private JsonNode pendingNonce(JsonNode account, JsonNode latest) {
    if (rpc.forward(NONCE, account, "pending").equals(latest)) {
      return latest;
    }
    var waiting = rpc.forward("txpool_contentFrom", account).path("pending");
    // A block may have taken some out of the mempool meanwhile.
    var next = Hex.quantity(rpc.forward(NONCE, account, LATEST));
    while (waiting.has(Long.toString(next))) {
      next++;
    }
    return StringNode.valueOf(Hex.of(next));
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
