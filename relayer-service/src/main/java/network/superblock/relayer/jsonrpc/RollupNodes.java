package network.superblock.relayer.jsonrpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.ethereum.jsonrpc.Quantity;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.CallGuard;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.relayer.RelayerProperties;
import network.superblock.relayer.domain.escrow.EscrowInput;
import network.superblock.service.jsonrpc.CallTrace;
import network.superblock.service.security.Caller;
import network.superblock.service.simulation.AccountsJson;
import okhttp3.Interceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Calls the rollups' own JSON-RPC. A call blocks, and fails with a {@link JsonRpcException}. Safe
 * for many threads.
 */
@Component
public final class RollupNodes {

  /**
   * The HTTP client whose request this thread is serving. Forwarded calls name it, so that a
   * sequencer can rate-limit that client instead of the whole relayer.
   */
  public static final ScopedValue<Caller> WALLET = ScopedValue.newInstance();

  private static final String FORWARDED_FOR = "X-Forwarded-For";
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final String CLOSED = Bytes.of(MailboxContract.CLOSED.getBytes(UTF_8)).toHex();

  /**
   * Matches execution failures by message, since execution clients share no error code for them and
   * reuse their codes for internal errors.
   */
  private static final Pattern FAILED =
      Pattern.compile(
          "(?i)revert|out of gas|invalid (opcode|jump)|evm error|insufficient funds"
              + "|stack (underflow|limit)|write protection|out of bounds");

  private static final int NO_SUCH_METHOD = -32601;

  /** The outcome of executing a transaction outside an xT. */
  public enum LocalOutcome {
    SUCCEEDS,
    /** It fails, and has tried to reach another rollup. */
    CROSSES,
    /**
     * It succeeds only because a contract catches the mailbox's revert, so it must not be mined.
     */
    CATCHES,
    FAILS;

    public boolean needsXt() {
      return this == CROSSES || this == CATCHES;
    }
  }

  private final Map<ChainId, JsonRpcClient> clients = new HashMap<>();

  public RollupNodes(RelayerProperties settings) {
    var console = new SuperblockClient(settings.network());
    for (var id : settings.chains()) {
      var chain = new ChainId(id);
      var direct = settings.sequencers().get(id);
      Interceptor identity =
          direct == null ? call -> viaConsole(call, settings.apiKey()) : RollupNodes::direct;
      clients.put(
          chain,
          new JsonRpcClient(
              requireNonNullElse(direct, console.rpcUrl(chain)),
              TIMEOUT,
              JsonRpcClient.LARGEST_FORWARDED,
              CallGuard.NONE,
              identity));
    }
  }

  /** Names the wallet of a forwarded call. The relayer's own calls get its key's rate limit. */
  private static okhttp3.Response viaConsole(Interceptor.Chain call, @Nullable String apiKey)
      throws IOException {
    var request = call.request().newBuilder();
    wallet().ifPresent(it -> request.header(FORWARDED_FOR, it));
    if (!WALLET.isBound() && apiKey != null && !apiKey.isBlank()) {
      request.header("Authorization", "Bearer " + apiKey.strip());
    }
    return call.proceed(request.build());
  }

  /**
   * Names the wallet of a forwarded call, once for each proxy that a sequencer may expect. It sends
   * no API key, because another team may run the sequencer.
   */
  private static okhttp3.Response direct(Interceptor.Chain call) throws IOException {
    var request = call.request().newBuilder();
    wallet().ifPresent(it -> request.header(FORWARDED_FOR, it + "," + it));
    return call.proceed(request.build());
  }

  private static Optional<String> wallet() {
    return WALLET.isBound()
        ? Optional.ofNullable(WALLET.get().identity().getFirst(FORWARDED_FOR))
        : Optional.empty();
  }

  /**
   * Returns a typed client of a rollup that the relayer serves. It throws a {@link NodeException}.
   */
  public NodeClient client(ChainId chain) {
    return new NodeClient(requireNonNull(clients.get(chain)));
  }

  /** Returns whether revert data contains the error for using the mailbox outside an xT. */
  private static boolean isMailboxClosedError(@Nullable String hex) {
    return hex != null && hex.contains(CLOSED);
  }

  /** Forwards a JSON-RPC call to the rollup and returns its result. */
  public JsonNode call(ChainId chain, String method, Object... parameters) {
    var client = clients.get(chain);
    if (client == null) {
      throw JsonRpcException.refused("the relayer does not serve rollup " + chain);
    }
    CallTrace.record("rollup-" + chain, method);
    try {
      return client.forward(method, parameters);
    } catch (UncheckedIOException | MalformedResponseException _) {
      throw JsonRpcException.limitExceeded(
          "rollup " + chain + " does not respond to the relayer; try again");
    }
  }

  /** Returns an account's nonce and balance at the latest block. */
  public AccountStates.State stateOf(ChainId chain, Address account) {
    var state =
        call(chain, AccountsJson.METHOD, AccountsJson.request(List.of(account))).at("/accounts/0");
    return new AccountStates.State(
        quantity(state.path("nonce")).longValue(), new Wei(quantity(state.path("balance"))));
  }

  /** Returns the nonces of many accounts at the latest block. */
  public Map<Address, Long> minedNonces(ChainId chain, List<Address> accounts) {
    var nonces = new HashMap<Address, Long>();
    for (var some :
        accounts.stream().gather(Gatherers.windowFixed(AccountsJson.MAX_ACCOUNTS)).toList()) {
      var states = call(chain, AccountsJson.METHOD, AccountsJson.request(some)).path("accounts");
      for (var i = 0; i < some.size(); i++) {
        nonces.put(some.get(i), quantity(states.path(i).path("nonce")).longValue());
      }
    }
    return nonces;
  }

  /**
   * Returns how much older a block is than the latest one.
   *
   * @param block a call's block parameter: absent, a tag, a number, a hash, or an object of
   *     EIP-1898
   */
  public Duration ageOf(ChainId chain, JsonNode block) {
    var name =
        block
            .path("blockHash")
            .stringValueOpt()
            .or(block.path("blockNumber")::stringValueOpt)
            .or(() ->
                block.isIntegralNumber()
                    ? Optional.of(TransactionJson.hex(block.asLong(0)))
                    : block.stringValueOpt())
            .filter(it -> !it.matches("latest|pending"));
    return name.map(it -> Duration.ofSeconds(timestampOf(chain, "latest") - timestampOf(chain, it)))
        .orElse(Duration.ZERO);
  }

  private long timestampOf(ChainId chain, String block) {
    var method = block.matches("0x\\p{XDigit}{64}") ? "eth_getBlockByHash" : "eth_getBlockByNumber";
    var header = call(chain, method, block, false);
    if (header.isNull()) {
      throw JsonRpcException.refused("header not found");
    }
    return quantity(header.path("timestamp")).longValue();
  }

  /** Returns whether a transaction has succeeded, and what it has paid for its gas. */
  public Optional<EscrowInput.Receipt> receiptOf(ChainId chain, Hash32 hash) {
    return Optional.of(call(chain, "eth_getTransactionReceipt", hash.toString()))
        .filter(receipt -> !receipt.isNull())
        .map(it ->
            new EscrowInput.Receipt(
                quantity(it.path("status")).signum() > 0,
                new Wei(
                    quantity(it.path("gasUsed"))
                        .multiply(quantity(it.path("effectiveGasPrice"))))));
  }

  public void sendToMempool(ChainId chain, SignedTransaction signed) {
    call(chain, "eth_sendRawTransaction", signed.raw().toString());
  }

  /**
   * Simulates a transaction on the latest block, and throws if the node gives no definite result. A
   * plain ether transfer counts as successful without a simulation.
   */
  public LocalOutcome run(ChainId chain, SignedTransaction signed) {
    var body = signed.body();
    if (body.data().isEmpty() && body.gasLimit() <= body.minimumGas()) {
      return LocalOutcome.SUCCEEDS;
    }
    var request = TransactionJson.callOf(signed);
    var parameters = request.arrayNode().add(request).add("latest");
    JsonNode result;
    try {
      result = call(chain, "eth_call", request, "latest");
    } catch (JsonRpcException e) {
      if (!FAILED.matcher(e.nodeMessage()).find()) {
        throw e;
      }
      return crosses(chain, parameters, e) ? LocalOutcome.CROSSES : LocalOutcome.FAILS;
    }
    return crosses(chain, parameters, result) ? LocalOutcome.CATCHES : LocalOutcome.SUCCEEDS;
  }

  /** Returns whether a call on the latest block reverts only when it gets to the mailbox. */
  public boolean reachesMailbox(ChainId chain, Address to, Bytes data, long gas) {
    var request =
        Map.of("to", to.toString(), "data", data.toString(), "gas", TransactionJson.hex(gas));
    try {
      call(chain, "eth_call", request, "latest");
      return false;
    } catch (JsonRpcException e) {
      return isMailboxClosedError(e.data());
    }
  }

  /** Returns whether a call or an estimate with this result has tried to reach another rollup. */
  public boolean crosses(ChainId chain, ArrayNode parameters, JsonNode result) {
    return isMailboxClosedError(result.asString("")) || isCrossingInTrace(chain, parameters);
  }

  /** Returns whether a call or an estimate with this error has tried to reach another rollup. */
  public boolean crosses(ChainId chain, ArrayNode parameters, JsonRpcException error) {
    return isMailboxClosedError(error.data())
        || (error.isRevert() && isCrossingInTrace(chain, parameters));
  }

  private boolean isCrossingInTrace(ChainId chain, ArrayNode parameters) {
    var free = parameters.deepCopy();
    // An estimate may name fees that its sender could not pay for all the gas of a trace.
    if (free.path(0) instanceof ObjectNode call) {
      call.remove(List.of("gasPrice", "maxFeePerGas", "maxPriorityFeePerGas", "nonce"));
    }
    try {
      return call(chain, MailboxContract.CROSSING_METHOD, free.valueStream().toArray())
          .asBoolean(false);
    } catch (JsonRpcException e) {
      // A sequencer that has not been upgraded yet lacks the method.
      if (e.code() == NO_SUCH_METHOD) {
        return false;
      }
      throw e;
    }
  }

  /** Reads a number that a node has written in hex. */
  public static BigInteger quantity(JsonNode hex) {
    return Quantity.parse(hex.asString(""))
        .orElseThrow(() -> JsonRpcException.internal("the rollup's response is not a number"));
  }
}
