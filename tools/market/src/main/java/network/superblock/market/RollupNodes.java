package network.superblock.market;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.message.XtRequest;

/** Accesses one rollup's execution clients, some of which may be down. Thread-safe. */
public final class RollupNodes {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ChainId chain;
  private final List<NodeClient> nodes;

  /** Creates a JSON-RPC client for each of a rollup's nodes. */
  public RollupNodes(ChainId chain, List<URI> addresses) {
    this.chain = chain;
    this.nodes =
        addresses.stream().map(url -> new NodeClient(JsonRpcClient.of(url, TIMEOUT))).toList();
  }

  /**
   * Sends the mempool a payment that reuses the first nonce of the xT's leg on this rollup. If the
   * payment is included, the leg can never execute.
   *
   * @param signer the signer of the leg's first transaction
   * @return whether a mempool accepted the payment; false once the leg is in a block
   */
  public boolean offerNonceOf(XtRequest xt, SigningKey signer) {
    var leg = xt.transactionsOn(chain).getFirst();
    if (!(new TransactionDecoder(chain).decode(leg)
        instanceof TransactionDecoding.Decoded(var first))) {
      throw new IllegalArgumentException("the leg is not a transaction of rollup " + chain);
    }
    var payment = new LocalBatch(this, signer, first.nonce());
    payment.pay(signer.address(), Wei.of(1));
    return payment.offer();
  }

  ChainId chain() {
    return chain;
  }

  /** Returns the execution client with the highest block, or the first if none responds. */
  NodeClient best() {
    if (nodes.size() == 1) {
      return nodes.getFirst();
    }
    return callAll(node -> Map.entry(node, node.height())).stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(nodes.getFirst());
  }

  /** Sends a transaction to all execution clients. Returns true if any accepted it. */
  boolean offer(Bytes transaction) {
    return !callAll(node -> node.send(transaction)).isEmpty();
  }

  /** Calls all execution clients concurrently, and returns the successful results. */
  private <T> List<T> callAll(Function<NodeClient, T> request) {
    List<Future<T>> responses;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      responses = nodes.stream().map(node -> threads.submit(() -> request.apply(node))).toList();
    }
    return responses.stream()
        .filter(it -> it.state() == Future.State.SUCCESS)
        .map(Future::resultNow)
        .toList();
  }
}
