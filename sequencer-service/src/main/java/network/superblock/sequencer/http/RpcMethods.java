package network.superblock.sequencer.http;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.jsonrpc.JsonRpcThreads;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.sequencer.SequencerProperties;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Answers the calls that the sequencer knows better, and passes the others to the client. */
@Component
final class RpcMethods {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final List<String> SETTLED_TAGS = List.of("safe", "finalized");

  /** Other methods sign with the client's keys, steer the client, or can keep it busy for long. */
  private static final Pattern PUBLIC =
      Pattern.compile("(eth|net|web3)_(?!sign|send|resend|submit)\\w+");

  private final ExecutionClient client;
  private final SimulateLegRpcMethod simulations;
  private final WalletPublisherClient publisher;
  private final Set<String> extraMethods;
  private final NetworkId network;
  private final ChainId chain;
  private final Address mailbox;

  RpcMethods(
      ExecutionClient client,
      SimulateLegRpcMethod simulations,
      WalletPublisherClient publisher,
      SequencerProperties settings,
      NetworkId network,
      ChainId chain) {
    this.chain = chain;
    this.network = network;
    this.mailbox = settings.mailbox();
    this.client = client;
    this.simulations = simulations;
    this.publisher = publisher;
    this.extraMethods = settings.extraMethods();
  }

  /** Gives the result of a call, or fails with a {@link JsonRpcException}. */
  Mono<JsonNode> call(String method, ArrayNode given) {
    return switch (method) {
      case "eth_sendRawTransaction" -> blocking(() -> send(bytes(given)));
      case "eth_sendXTransaction" ->
          publisher.submit(given.path(0).isObject() ? given.get(0) : bytes(given).toArray());
      case SimulateLegRequest.METHOD ->
          blocking(() -> simulations.answer(parsed(() -> SimulationJson.question(given.path(0)))));
      case "superblock_getNetwork" ->
          Mono.just(
              NODES
                  .objectNode()
                  .put("networkId", network.value())
                  .put("mailbox", mailbox.toString()));
      case "eth_accounts", "eth_requestAccounts" -> Mono.just(NODES.arrayNode());
      case "eth_getTransactionCount" ->
          given.path(1).equals(NODES.stringNode("pending"))
              ? pendingNonce(given)
              : forward(method, given);
      case "eth_fillTransaction" ->
          fillNonce(given.path(0)).then(Mono.defer(() -> forward(method, given)));
      default -> forward(method, given);
    };
  }

  private Mono<JsonNode> forward(String method, ArrayNode given) {
    if (!PUBLIC.matcher(method).matches() && !extraMethods.contains(method)) {
      throw JsonRpcException.methodNotFound(method);
    }
    // A filter would keep the number that the tag has now, and never report anything.
    if (method.equals("eth_newFilter")
        && SETTLED_TAGS.contains(given.at("/0/toBlock").asString(""))) {
      throw JsonRpcException.invalidParams("a filter cannot end at this tag; use eth_getLogs");
    }
    // The client knows nothing of L1, so replace the tags. No other value looks like a tag.
    var text = Mono.just(given.toString());
    for (var tag : SETTLED_TAGS) {
      text = text.flatMap(json -> resolve(tag, json));
    }
    return text.map(JsonMapper.shared()::readTree)
        .flatMap(resolved -> blocking(() -> client.read(method, resolved.values().toArray())));
  }

  private Mono<String> resolve(String tag, String json) {
    var quoted = Pattern.compile("(?i)(?<=\")" + tag + "(?=\")").matcher(json);
    if (!quoted.find()) {
      return Mono.just(json);
    }
    return publisher
        .settledHead(tag)
        // A rollup that was cut off for long may have another block at that height.
        .filterWhen(head ->
            blocking(() ->
                client.block(head.number()).filter(own -> own.ref().equals(head)).isPresent()))
        .map(head -> quoted.replaceAll(Hex.of(head.number().value())))
        .switchIfEmpty(Mono.error(() -> JsonRpcException.refused(tag + " block not found")));
  }

  /** Returns the first nonce, from the client's on, that no xT leg or waiting transaction uses. */
  private Mono<JsonNode> pendingNonce(ArrayNode given) {
    var account = parsed(() -> new Address(bytes(given)));
    return forward("eth_getTransactionCount", given)
        .map(Hex::quantity)
        .zipWhen(first -> publisher.nonces(account, first))
        .flatMap(known -> blocking(() -> firstFree(account, known.getT1(), known.getT2())));
  }

  /** viem takes its nonce from this method, and the client would not count the legs of xTs. */
  private Mono<?> fillNonce(JsonNode given) {
    if (!(given instanceof ObjectNode call)
        || call.hasNonNull("nonce")
        || !call.hasNonNull("from")) {
      return Mono.empty();
    }
    return pendingNonce(NODES.arrayNode().add(call.get("from")).add("pending"))
        .map(nonce -> call.set("nonce", nonce));
  }

  private JsonNode firstFree(Address account, long first, List<Long> legs) {
    var taken = new HashSet<>(legs);
    if (!legs.isEmpty()) {
      taken.addAll(client.mempoolNonces(account));
    }
    var nonce = first;
    while (taken.contains(nonce)) {
      nonce++;
    }
    return NODES.stringNode(Hex.of(nonce));
  }

  private JsonNode send(Bytes transaction) {
    // A client may read encodings that we do not, so those must not pass unchecked.
    var accessList =
        TransactionDecoder.accessListOf(transaction)
            .orElseThrow(() -> JsonRpcException.refused(whyUnreadable(transaction)));
    if (XtBinding.isIn(accessList, mailbox)) {
      throw JsonRpcException.refused(
          "transaction is part of an xT and cannot run alone: send the whole xT");
    }
    client.submit(transaction);
    return NODES.stringNode(Keccak256.hash(transaction).toString());
  }

  private String whyUnreadable(Bytes transaction) {
    return new TransactionDecoder(chain).decode(transaction)
            instanceof TransactionDecoding.Refused refused
        ? refused.message()
        : "transaction type not supported";
  }

  private static Bytes bytes(ArrayNode given) {
    var value = given.path(0);
    if (!value.isString() || !value.stringValue().startsWith("0x")) {
      throw JsonRpcException.invalidParams("invalid argument 0: expected a 0x-prefixed hex string");
    }
    return parsed(() -> Bytes.fromHex(value.stringValue()));
  }

  private static <T> T parsed(Supplier<T> firstParameter) {
    try {
      return firstParameter.get();
    } catch (IllegalArgumentException e) {
      throw JsonRpcException.invalidParams("invalid argument 0: " + e.getMessage());
    }
  }

  private static <T> Mono<T> blocking(Callable<T> call) {
    return Mono.fromCallable(call).subscribeOn(JsonRpcThreads.SCHEDULER);
  }
}
