package network.superblock.sequencer.http;

import static network.superblock.service.jsonrpc.JsonRpcMethods.parsed;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.contracts.MailboxContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.sequencer.SequencerProperties;
import network.superblock.sequencer.calls.PublicCalls;
import network.superblock.sequencer.l1.SettledTags;
import network.superblock.sequencer.partners.PartnerRequests;
import network.superblock.service.security.Caller;
import network.superblock.service.simulation.AccountsJson;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.service.simulation.SimulationPurpose;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Handles the sequencer's own JSON-RPC methods, and forwards all others to the client. */
@Component
final class RpcMethods {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final PublicCalls calls;
  private final SimulateLegRpcMethod simulations;
  private final WalletPublisherClient publisher;
  private final PartnerRequests partners;
  private final SettledTags tags;
  private final NetworkId network;
  private final ChainId chain;
  private final Address mailbox;
  private final Wei minTip;

  RpcMethods(
      PublicCalls calls,
      SimulateLegRpcMethod simulations,
      WalletPublisherClient publisher,
      PartnerRequests partners,
      SettledTags tags,
      SequencerProperties settings,
      NetworkId network,
      ChainId chain) {
    this.chain = chain;
    this.network = network;
    this.mailbox = settings.mailbox();
    this.minTip = Wei.of(settings.minTip());
    this.calls = calls;
    this.simulations = simulations;
    this.publisher = publisher;
    this.partners = partners;
    this.tags = tags;
  }

  /** Returns the result of a call, or fails with a {@link JsonRpcException}. */
  Mono<JsonNode> call(Caller caller, String method, ArrayNode given) {
    return switch (method) {
      case "eth_sendRawTransaction" -> calls.read(caller, client -> send(client, bytes(given)));
      case "eth_sendXTransaction" ->
          publisher.submit(
              caller, given.path(0).isObject() ? given.get(0) : bytes(given).toArray());
      case SimulateLegRequest.METHOD -> simulate(caller, given.path(0));
      case SimulationJson.BUNDLE_METHOD -> plan(caller, given.path(0));
      case MailboxContract.CROSSING_METHOD ->
          withoutSettledTags(caller, given).flatMap(it -> calls.crosses(caller, mailbox, it));
      case TerminationRequest.METHOD -> terminate(given);
      case "superblock_getCallLogs" -> calls.logsOfCall(caller, given);
      case AnnouncedBlock.METHOD -> calls.read(caller, simulations::nextBlock);
      case "superblock_getNetwork" ->
          Mono.just(
              NODES
                  .objectNode()
                  .put("networkId", network.value())
                  .put("mailbox", mailbox.toString()));
      case AccountsJson.METHOD -> calls.read(caller, client -> accounts(client, given.path(0)));
      case AccountsJson.SENDER_METHOD -> sender(caller, given);
      case "eth_accounts", "eth_requestAccounts" -> Mono.just(NODES.arrayNode());
      case "eth_getTransactionCount" ->
          given.path(1).equals(NODES.stringNode("pending"))
              ? pendingNonce(caller, given)
              : forward(caller, method, given);
      case "eth_fillTransaction" ->
          fillNonce(caller, given.path(0)).then(Mono.defer(() -> forward(caller, method, given)));
      default -> forward(caller, method, given);
    };
  }

  /** Serves a partner without a permit for the client, since users' calls may hold them all. */
  private Mono<JsonNode> terminate(ArrayNode given) {
    return given.isEmpty()
        ? Mono.just(partners.describe())
        : Mono.<JsonNode>fromCallable(
                () -> NODES.stringNode(partners.respondTo(bytes(given)).toString()))
            .subscribeOn(Schedulers.boundedElastic());
  }

  private Mono<JsonNode> simulate(Caller caller, JsonNode request) {
    if (!caller.maySubmit()) {
      throw JsonRpcException.refused(
          "a simulation needs an API key with the role submit; use POST /api/v1/xts/simulate");
    }
    return calls.execute(
        caller, () -> simulations.response(parsed(() -> SimulationJson.request(request))));
  }

  /**
   * Simulates a bundle for the xT queue's planner. Users may not call this, because it can take as
   * long as executing a whole block.
   */
  private Mono<JsonNode> plan(Caller caller, JsonNode round) {
    if (!caller.name().equals(SimulationPurpose.PLAN.callerName())) {
      throw JsonRpcException.refused("only the queue plans bundles; use POST /api/v1/xts/simulate");
    }
    return calls.plan(
        caller, () -> simulations.response(parsed(() -> SimulationJson.bundleRound(round))));
  }

  private Mono<JsonNode> forward(Caller caller, String method, ArrayNode given) {
    // Reject a log filter that ends at safe or finalized. The tag would be replaced by its current
    // block number, so the filter would never report anything.
    if (method.equals("eth_newFilter")
        && SettledTags.NAMES.contains(given.at("/0/toBlock").asString(""))) {
      throw JsonRpcException.invalidParams("a filter cannot end at this tag; use eth_getLogs");
    }
    return withoutSettledTags(caller, given).flatMap(it -> calls.forward(caller, method, it));
  }

  /** Replaces the tags safe and finalized by numbers, since the client may not follow L1. */
  private Mono<ArrayNode> withoutSettledTags(Caller caller, ArrayNode given) {
    // Text replacement works because no other parameter looks like a tag.
    var original = given.toString();
    if (SettledTags.NAMES.stream().noneMatch(original.toLowerCase(Locale.ROOT)::contains)) {
      return Mono.just(given);
    }
    var text = Mono.just(original);
    for (var tag : SettledTags.NAMES) {
      text = text.flatMap(json -> resolve(caller, tag, json));
    }
    return text.map(JsonMapper.shared()::readTree).cast(ArrayNode.class);
  }

  private Mono<String> resolve(Caller caller, String tag, String json) {
    var quoted = Pattern.compile("(?i)(?<=\")" + tag + "(?=\")").matcher(json);
    if (!quoted.find()) {
      return Mono.just(json);
    }
    return calls
        .read(caller, client -> tags.numberOf(tag, client))
        .map(number -> quoted.replaceAll(Hex.of(number.value())));
  }

  /** Returns an account's next free nonce, skipping those of xT legs and queued transactions. */
  private Mono<JsonNode> pendingNonce(Caller caller, ArrayNode given) {
    var account = parsed(() -> new Address(bytes(given)));
    return forward(caller, "eth_getTransactionCount", given)
        .map(Hex::quantity)
        .flatMap(first ->
            publisher
                .nonces(account, first)
                .flatMap(legs -> firstFree(caller, account, first, legs)));
  }

  /**
   * Adds the pending nonce to a call of {@code eth_fillTransaction} that has none. viem takes its
   * nonce from this method, and the client would not count the legs of xTs.
   */
  private Mono<?> fillNonce(Caller caller, JsonNode given) {
    if (!(given instanceof ObjectNode call)
        || call.hasNonNull("nonce")
        || !call.hasNonNull("from")) {
      return Mono.empty();
    }
    return pendingNonce(caller, NODES.arrayNode().add(call.get("from")).add("pending"))
        .map(nonce -> call.set("nonce", nonce));
  }

  private Mono<JsonNode> firstFree(Caller caller, Address account, long first, List<Long> legs) {
    return legs.isEmpty()
        ? Mono.just(NODES.stringNode(Hex.of(first)))
        : calls.lookUp(caller, client -> firstFree(first, legs, client.mempoolNonces(account)));
  }

  private static JsonNode firstFree(long first, List<Long> legs, List<Long> mempool) {
    var taken = new HashSet<>(legs);
    taken.addAll(mempool);
    var nonce = first;
    while (taken.contains(nonce)) {
      nonce++;
    }
    return NODES.stringNode(Hex.of(nonce));
  }

  private JsonNode send(ExecutionClient client, Bytes transaction) {
    // Reject undecodable transactions: one could be an xT's leg, which must not run alone.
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

  private Mono<JsonNode> sender(Caller caller, ArrayNode given) {
    var account = parsed(() -> new Address(bytes(given)));
    return calls.read(caller, client -> AccountsJson.sender(client.sender(account)));
  }

  private JsonNode accounts(ExecutionClient client, JsonNode request) {
    var accounts = parsed(() -> AccountsJson.addresses(request));
    return AccountsJson.response(
        accounts,
        client
            .accounts(accounts)
            .withPrices(it -> new AccountStates.Prices(it.baseFee(), minTip, it.l1Fees())));
  }

  private static Bytes bytes(ArrayNode given) {
    var value = given.path(0);
    if (!value.isString() || !value.stringValue().startsWith("0x")) {
      throw JsonRpcException.invalidParams("invalid argument 0: expected a 0x-prefixed hex string");
    }
    return parsed(() -> Bytes.fromHex(value.stringValue()));
  }
}
