package network.superblock.relayer.sponsored;

import static java.util.Objects.requireNonNull;
import static network.superblock.service.jsonrpc.JsonRpcMethods.parsed;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.client.XtApi;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.relayer.RelayView;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.jsonrpc.TransactionJson;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.relayer.xts.NetworkFailures;
import network.superblock.relayer.xts.QueueClient;
import network.superblock.service.jsonrpc.FairCalls;
import network.superblock.service.jsonrpc.JsonRpcMethods;
import network.superblock.service.jsonrpc.SyncTransactions;
import network.superblock.service.security.Caller;
import network.superblock.service.security.CallerQuota;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A JSON-RPC proxy between wallets and a rollup. Calls and transactions that reach another rollup
 * work only in an xT, so it simulates or sponsors those. It forwards everything else. See
 * docs/apps/sending.md.
 */
@Component
public final class WalletRpc {

  static final int CONCURRENCY = 128;
  private static final int PER_CALLER = 16;

  /**
   * A read that crosses on a block of at most this age is answered from the newest state. MetaMask
   * replaces the tag {@code latest} by a block number that it has cached for up to 20 seconds.
   */
  private static final Duration OLDEST_BLOCK = Duration.ofSeconds(30);

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** How long a request for a receipt waits for an xT. It is below the timeouts of wallets. */
  private static final Duration RECEIPT_WAIT = Duration.ofSeconds(8);

  private final CallerQuota receiptWaits = new CallerQuota(2_048);
  private final RollupNodes nodes;
  private final SponsoredTxs sponsoredTxs;
  private final SponsoredXts xts;
  private final QueueClient queue;
  private final RelayView view;
  private final Address sender;
  private final InstantSource clock;

  public WalletRpc(
      RollupNodes nodes,
      SponsoredTxs sponsoredTxs,
      SponsoredXts xts,
      QueueClient queue,
      RelayView view,
      SigningKeys keys,
      InstantSource clock) {
    this.nodes = nodes;
    this.sponsoredTxs = sponsoredTxs;
    this.xts = xts;
    this.queue = queue;
    this.view = view;
    this.sender = keys.addresses().getFirst();
    this.clock = clock;
  }

  /** Returns the JSON-RPC methods that the relayer serves to wallets for one rollup. */
  public JsonRpcMethods on(ChainId chain) {
    // Each rollup has its own concurrency limit, so a hung rollup cannot block the others.
    var limiter =
        new FairCalls(
            "wallets-" + chain, CONCURRENCY, PER_CALLER, ChronoUnit.FOREVER.getDuration());
    return new SyncTransactions((caller, method, params) -> {
      var response =
          limiter.run(
              caller.name().value(),
              () ->
                  ScopedValue.where(RollupNodes.WALLET, caller)
                      .call(() -> handle(caller, chain, method, params)));
      return method.equals("eth_getTransactionReceipt")
          ? afterXt(caller, params.path(0), response)
          : response;
    });
  }

  /**
   * Delays the request for a receipt while the transaction's xT is under way. It holds no permit.
   */
  private Mono<JsonNode> afterXt(Caller caller, JsonNode parameter, Mono<JsonNode> receipt) {
    var text = parameter.asString("");
    if (!text.matches("0x\\p{XDigit}{64}")) {
      return receipt;
    }
    var hash = Hash32.fromHex(text);
    Supplier<Optional<Relay>> underWay =
        () -> view.find(hash).filter(it -> it.isHeld() && it.xt().isPresent());
    var relay = underWay.get();
    if (relay.isEmpty()) {
      return receipt;
    }
    var end =
        view.changesOf(hash).takeWhile(_ -> underWay.get().isPresent()).take(RECEIPT_WAIT).then();
    var later =
        receiptWaits
            .run(caller, end, () -> JsonRpcException.limitExceeded("too many calls wait"))
            .onErrorComplete(JsonRpcException.class)
            .then(receipt);
    // A committed transaction may be in a block long before the queue says so.
    return relay.get().state() instanceof Relay.Committed
        ? receipt.filter(JsonNode::isObject).switchIfEmpty(later)
        : later;
  }

  private JsonNode handle(Caller caller, ChainId chain, String method, ArrayNode params) {
    Supplier<JsonNode> node = () -> nodes.call(chain, method, params.valueStream().toArray());
    return switch (method) {
      case "eth_chainId" -> number(chain.value());
      case "eth_sendRawTransaction" ->
          send(caller, chain, first(params, Bytes::fromHex)).orElseGet(node);
      case "eth_call" ->
          MulticallReads.run(
              params, it -> execute(caller, chain, method, it, call -> read(caller, chain, call)));
      case "eth_estimateGas" ->
          execute(caller, chain, method, params, call -> estimate(caller, chain, call));
      case "eth_getTransactionByHash" -> {
        var held = sponsoredTxs.find(chain, first(params, Hash32::fromHex));
        var found = node.get();
        yield found.isNull() && held.isPresent()
            ? TransactionJson.pending(chain, held.get())
            : found;
      }
      case "eth_getTransactionCount" ->
          params.path(1).asString("").equals("pending")
              ? number(
                  sponsoredTxs.pendingNonce(
                      chain,
                      first(params, Address::fromHex),
                      () -> RollupNodes.quantity(node.get()).longValue()))
              : node.get();
      // The node would fill in a nonce and a gas limit without the relayer's knowledge. If this
      // method is missing, wallet libraries fall back to the standard ones.
      case "eth_fillTransaction" -> throw JsonRpcException.methodNotFound(method);
      default -> node.get();
    };
  }

  /**
   * Handles {@code eth_sendRawTransaction}, and returns the hash. Returns empty for an undecodable
   * transaction, which is then forwarded to the rollup's node.
   */
  private Optional<JsonNode> send(Caller caller, ChainId chain, Bytes raw) {
    var signed = SponsoredXts.decode(chain, raw);
    signed.ifPresent(it -> sponsoredTxs.send(caller, chain, it));
    return signed.map(it -> NODES.stringNode(it.hash().toString()));
  }

  /**
   * Runs a wallet's call or estimate on the rollup's node. If it tries to reach another rollup,
   * which works only in xTs, returns a cross-rollup simulation instead.
   *
   * @param across returns the method's result for an xT; empty if the call turns out not to cross
   */
  private JsonNode execute(
      Caller caller,
      ChainId chain,
      String method,
      ArrayNode params,
      Function<UnsignedCall, Optional<JsonNode>> across) {
    JsonNode local;
    try {
      local = nodes.call(chain, method, params.valueStream().toArray());
    } catch (JsonRpcException e) {
      if (!nodes.crosses(chain, params, e)) {
        throw e;
      }
      return across
          .apply(crossingCall(caller, chain, params))
          .orElseThrow(() ->
              JsonRpcException.limitExceeded(
                  "this call crosses rollups on its block, but no longer on the latest state; try again"));
    }
    return nodes.crosses(chain, params, local)
        ? across.apply(crossingCall(caller, chain, params)).orElse(local)
        : local;
  }

  private Optional<JsonNode> read(Caller caller, ChainId chain, UnsignedCall call) {
    return simulate(chain, call, (api, xt) -> api.predictFor(caller.name().value(), xt))
        .map(it -> resultOf(requireNonNull(it.legs())));
  }

  /** Returns a gas limit. If the caller sends the call right away, it is not simulated again. */
  private Optional<JsonNode> estimate(Caller caller, ChainId chain, UnsignedCall call) {
    var name = caller.name().value();
    return simulate(chain, call, (api, xt) -> api.prepareFor(name, /* checkFunds= */ false, xt))
        .map(prepared -> {
          var gas = xts.gasOf(requireNonNull(prepared.legs())).estimate();
          Optional.ofNullable(prepared.quote())
              .map(quote -> new RecentEstimates.Estimate(quote, gas, clock.instant()))
              .ifPresent(it -> xts.estimates.add(name, call, it));
          return number(gas);
        });
  }

  /** Simulates a call in an xT. Returns empty if it reaches no other rollup on the newest state. */
  private Optional<PreparedXt> simulate(
      ChainId chain, UnsignedCall call, BiFunction<XtApi, UnsignedXt, PreparedXt> request) {
    var xt =
        parsed(() ->
            new UnsignedXt(
                List.of(new UnsignedXt.UnsignedLeg(chain, List.of(call))), null, sender));
    var prepared =
        sponsoredTxs.limited(
            () -> SponsoredXts.crossing(() -> queue.call(api -> request.apply(api, xt))));
    if (prepared.isPresent() && !prepared.get().wouldCommit()) {
      throw WalletErrors.of(NetworkFailures.of(requireNonNull(prepared.get().reason())));
    }
    return prepared;
  }

  /**
   * Parses a call that is to be simulated on the newest state of all rollups. Rejects an old block
   * and overrides, which cannot be applied to the other rollups.
   */
  private UnsignedCall crossingCall(Caller caller, ChainId chain, ArrayNode params) {
    if (params.valueStream().skip(2).anyMatch(it -> !it.isEmpty())) {
      throw JsonRpcException.refused(
          "this call crosses rollups, so it cannot have state or block overrides");
    }
    if (nodes.ageOf(chain, params.path(1)).compareTo(OLDEST_BLOCK) > 0) {
      throw JsonRpcException.refused(
          "this call crosses rollups, so its block may be at most %d seconds old; use the tag latest"
              .formatted(OLDEST_BLOCK.toSeconds()));
    }
    requireSubmitRole(caller);
    return parsed(() -> callOf(params.path(0)));
  }

  static void requireSubmitRole(Caller caller) {
    if (!caller.maySubmit()) {
      throw JsonRpcException.refused(
          "this call crosses rollups, which needs an API key with the role submit here");
    }
  }

  private static UnsignedCall callOf(JsonNode call) {
    Function<String, Optional<String>> field = name -> call.path(name).stringValueOpt();
    return new UnsignedCall(
            field.apply("from").map(Address::fromHex).orElse(Address.ZERO),
            field.apply("to").map(Address::fromHex).orElse(null),
            field.apply("value").orElse(null),
            field.apply("input").or(() -> field.apply("data")).map(Bytes::fromHex).orElse(null),
            null,
            null,
            null)
        .withAuthorizations(TransactionJson.authorizationsOf(call));
  }

  private static JsonNode resultOf(List<PreparedLeg> legs) {
    var result = legs.getFirst().results().getLast();
    if (result.cut()) {
      throw JsonRpcException.refused("a cross-rollup call may return and log 32 KiB together");
    }
    return NODES.stringNode(result.returnData().toString());
  }

  private static JsonNode number(long value) {
    return NODES.stringNode(TransactionJson.hex(value));
  }

  private static <T> T first(ArrayNode params, Function<String, T> parse) {
    return parsed(() -> parse.apply(params.path(0).asString("")));
  }
}
