package network.superblock.clients.l1;

import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.clients.jsonrpc.CallGuard;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.contracts.ContractCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.message.L1BlockRef;
import network.superblock.service.jsonrpc.JsonRpcException;
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.ObjectMapperFactory;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.BatchResponse;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.request.EthFilter;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthBlock;
import org.web3j.protocol.core.methods.response.Log;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls L1 through web3j. A call fails with a {@link JsonRpcException} for the node's own error or
 * with an {@link network.superblock.service.lifecycle.UnavailableException}.
 */
public final class L1Client {

  /** Asks again at once after a node's error: the next node behind that address may not lag. */
  public static final Retry ANOTHER_NODE =
      Retry.max(5)
          .filter(JsonRpcException.class::isInstance)
          .onRetryExhaustedThrow((_, last) -> last.failure());

  private static final int RESOURCE_UNAVAILABLE = -32002;

  private final Web3j web3j;
  private final CallGuard guard;

  public L1Client(Web3j web3j, CallGuardFactory guards) {
    this.web3j = web3j;
    this.guard = guards.create("l1");
  }

  /** A contract's event with its block and transaction. */
  public record PlacedLog(L1BlockRef block, Hash32 transaction, ContractLog log) {}

  /**
   * Makes an idempotent call.
   *
   * @return the result; empty where the node answers with null
   */
  public <T, R extends Response<T>> Mono<T> call(Function<Web3j, Request<?, R>> request) {
    return inBackground(() -> {
      var made = request.apply(web3j);
      return guard.repeatable(made.getMethod(), () -> result(made.getMethod(), made.send()));
    });
  }

  /** Makes a call at most once. After an outage the call may still have run. */
  public <T, R extends Response<T>> Mono<T> callOnce(Function<Web3j, Request<?, R>> request) {
    return inBackground(() -> {
      var made = request.apply(web3j);
      return guard.once(made.getMethod(), () -> result(made.getMethod(), made.send()));
    });
  }

  /** The last final block; empty while there is none. */
  public Mono<L1BlockRef> finalizedBlock() {
    return block(DefaultBlockParameterName.FINALIZED);
  }

  public Mono<L1BlockRef> latestBlock() {
    return block(DefaultBlockParameterName.LATEST);
  }

  /** The canonical block of that height; empty beyond the head. */
  public Mono<L1BlockRef> block(long number) {
    return block(DefaultBlockParameter.valueOf(BigInteger.valueOf(number)));
  }

  /** Calls a contract's function at the latest block. */
  public <R> Mono<R> read(Address contract, ContractCall<R> function) {
    return read(contract, function, DefaultBlockParameterName.LATEST);
  }

  /** Calls a contract's function at a block. The node must still have that block's state. */
  public <R> Mono<R> read(Address contract, ContractCall<R> function, L1BlockRef at) {
    return read(contract, function, DefaultBlockParameter.valueOf(BigInteger.valueOf(at.number())));
  }

  /** Returns the error for a node whose head is below a block that is known. */
  public static JsonRpcException behind(String method, long head, long known) {
    return new JsonRpcException(
        method,
        RESOURCE_UNAVAILABLE,
        "the node is behind: it is at block %d, and block %d exists".formatted(head, known),
        null);
  }

  /** The events of a contract from one block to another, both included, in order. */
  public Mono<List<PlacedLog>> logs(Address contract, long from, long to) {
    var filter =
        new EthFilter(
            DefaultBlockParameter.valueOf(BigInteger.valueOf(from)),
            DefaultBlockParameter.valueOf(BigInteger.valueOf(to)),
            contract.toString());
    return inBackground(() -> guard.repeatable("eth_getLogs", () -> logsUpTo(to, filter)))
        .retryWhen(ANOTHER_NODE)
        .map(found -> Stream.of(found).map(L1Client::placed).toList());
  }

  /** A lagging node may silently omit logs, so the same batch also asks for its head. */
  private Optional<Log[]> logsUpTo(long to, EthFilter filter) throws IOException {
    var head = new Request<>("eth_blockNumber", List.of(), null, AnyResponse.class);
    var logs = new Request<>("eth_getLogs", List.of(filter), null, AnyResponse.class);
    var answers = web3j.newBatch().add(head).add(logs).send();
    var reached = Long.decode(result(head, answers, String.class).orElseThrow());
    if (reached < to) {
      throw behind(logs.getMethod(), reached, to);
    }
    return result(logs, answers, Log[].class);
  }

  /** web3j types a batch's answers by their order, which a node may change. */
  static final class AnyResponse extends Response<Object> {}

  private <R> Mono<R> read(Address contract, ContractCall<R> function, DefaultBlockParameter at) {
    var call =
        Transaction.createEthCallTransaction(
            null, contract.toString(), function.input().toString());
    return call(web3 -> web3.ethCall(call, at))
        .map(returned -> function.read(Bytes.fromHex(returned)));
  }

  private Mono<L1BlockRef> block(DefaultBlockParameter which) {
    return this.<EthBlock.Block, EthBlock>call(web3 -> web3.ethGetBlockByNumber(which, false))
        .map(block ->
            new L1BlockRef(block.getNumber().longValueExact(), Hash32.fromHex(block.getHash())));
  }

  private static <T> Mono<T> inBackground(Callable<Optional<T>> send) {
    return Mono.<T>create(sink -> answer(send, sink)).subscribeOn(Schedulers.boundedElastic());
  }

  /** Drops a failure that comes after the caller gave up. Reactor would log its stack trace. */
  private static <T> void answer(Callable<Optional<T>> send, MonoSink<T> caller) {
    var isAlone = new AtomicBoolean();
    caller.onCancel(() -> isAlone.set(true));
    try {
      send.call().ifPresentOrElse(caller::success, caller::success);
    } catch (Exception e) {
      if (!isAlone.get()) {
        caller.error(e);
      }
    }
  }

  private static <T> Optional<T> result(Request<?, ?> request, BatchResponse answers, Class<T> type)
      throws IOException {
    for (var answer : answers.getResponses()) {
      if (answer.getId() == request.getId()) {
        return result(request.getMethod(), answer)
            .map(json -> ObjectMapperFactory.getObjectMapper().convertValue(json, type));
      }
    }
    throw new IOException("the node does not answer batches of JSON-RPC calls");
  }

  private static <T> Optional<T> result(String method, Response<T> response) {
    var error = response.getError();
    if (error != null) {
      throw new JsonRpcException(
          method, error.getCode(), error.getMessage(), text(error.getData()));
    }
    return Optional.ofNullable(response.getResult());
  }

  /** web3j keeps an error's data as JSON, so a string still has its quotes. */
  private static @Nullable String text(@Nullable String json) {
    if (json == null) {
      return null;
    }
    try {
      var data = JsonMapper.shared().readTree(json);
      if (data.isNull()) {
        return null;
      }
      return data.isString() ? data.stringValue() : json;
    } catch (JacksonException _) {
      return json;
    }
  }

  private static PlacedLog placed(Log log) {
    return new PlacedLog(
        new L1BlockRef(log.getBlockNumber().longValueExact(), Hash32.fromHex(log.getBlockHash())),
        Hash32.fromHex(log.getTransactionHash()),
        new ContractLog(
            Address.fromHex(log.getAddress()),
            log.getTopics().stream().map(Hash32::fromHex).toList(),
            Bytes.fromHex(log.getData())));
  }
}
