package network.superblock.superblock.l1;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.clients.l1.L1Client;
import network.superblock.ethereum.Hash32;
import network.superblock.service.jsonrpc.JsonRpcException;
import network.superblock.service.lifecycle.UnavailableException;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import reactor.core.publisher.Mono;

/** Calls L1's node and blocks until it answers. */
record BlockingL1Client(L1Client client) {

  boolean knows(Hash32 transaction) {
    return find(web3 -> web3.ethGetTransactionByHash(transaction.toString())).isPresent();
  }

  /**
   * The node's result.
   *
   * @throws UnavailableException if there is none: a node that is busy or behind may have one later
   */
  <T, R extends Response<T>> T result(Function<Web3j, Request<?, R>> request) {
    var missing = Mono.<T>error(() -> new JsonRpcException("a call", 0, "it has no result", null));
    return wait(client.call(request).switchIfEmpty(missing).retryWhen(L1Client.ANOTHER_NODE));
  }

  /** The node's result, empty if what was asked for does not exist. */
  <T, R extends Response<T>> Optional<T> find(Function<Web3j, Request<?, R>> request) {
    return client
        .call(request)
        .onErrorMap(JsonRpcException.class, BlockingL1Client::refused)
        .blockOptional();
  }

  /** Waits for a call, and fails like {@link #result}. */
  <T> T wait(Mono<T> call) {
    return call.onErrorMap(JsonRpcException.class, BlockingL1Client::refused)
        .blockOptional()
        .orElseThrow(() -> new UnavailableException("L1's node has no result"));
  }

  /** Replaces a request's parameters with ones that web3j cannot express. */
  @SuppressWarnings("unchecked")
  static <R extends Response<?>> Request<?, R> with(Request<?, R> request, Object... parameters) {
    var open = (Request<Object, R>) request;
    open.setParams(List.of(parameters));
    return open;
  }

  private static UnavailableException refused(JsonRpcException refusal) {
    return new UnavailableException("L1's node refuses " + refusal.getMessage(), refusal);
  }
}
