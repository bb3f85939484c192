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

/**
 * Reaches the execution clients of one rollup, of which some may be away. Safe for many threads.
 */
public final class RollupNodes {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ChainId chain;
  private final List<NodeClient> nodes;

  /** Takes the addresses that {@link MarketNetwork#nodes} describes. */
  public RollupNodes(ChainId chain, List<URI> addresses) {
    this.chain = chain;
    this.nodes =
        addresses.stream().map(url -> new NodeClient(JsonRpcClient.of(url, TIMEOUT))).toList();
  }

  /**
   * Offers the mempool an ordinary payment with the nonce that begins the xT's leg here. If a block
   * takes the payment, the leg can never run.
   *
   * @param signer has signed the leg's first transaction
   * @return whether a mempool has taken it; none does once the leg is in a block
   */
  public boolean offerNonceOf(XtRequest xt, SigningKey signer) {
    var leg = xt.transactionsOn(chain).getFirst();
    if (!(new TransactionDecoder(chain).decode(leg)
        instanceof TransactionDecoding.Decoded(var first))) {
      throw new IllegalArgumentException("the leg is no transaction of rollup " + chain);
    }
    var payment = new LocalBatch(this, signer, first.nonce());
    payment.pay(signer.address(), Wei.of(1));
    return payment.offer();
  }

  ChainId chain() {
    return chain;
  }

  /** Returns the client with the highest block. If none answers, its calls will fail. */
  NodeClient best() {
    if (nodes.size() == 1) {
      return nodes.getFirst();
    }
    return askAll(node -> Map.entry(node, node.height())).stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(nodes.getFirst());
  }

  /** Sends a transaction to all clients, and says whether one has taken it. */
  boolean offer(Bytes transaction) {
    return !askAll(node -> node.send(transaction)).isEmpty();
  }

  /** Asks all clients at once, and leaves out those that refuse or do not answer. */
  private <T> List<T> askAll(Function<NodeClient, T> question) {
    List<Future<T>> answers;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      answers = nodes.stream().map(node -> threads.submit(() -> question.apply(node))).toList();
    }
    return answers.stream()
        .filter(it -> it.state() == Future.State.SUCCESS)
        .map(Future::resultNow)
        .toList();
  }
}
