package network.superblock.contracts;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The compiled Solidity contracts, whose ABIs supply all function and event signatures. */
@SuppressWarnings(
    "ImmutableEnumChecker") // The enum's fields are never modified after construction.
enum ContractArtifact {
  MAILBOX("Mailbox"),
  CALL_ROUTER("CallRouter"),
  ERC7786_ADAPTER("Erc7786Adapter"),
  /** The newest ABIs of the app contracts are supersets, so they serve every version. */
  ORDERS("OrdersV2"),
  ORDER_EXECUTOR("OrderExecutor"),
  TOKEN_BRIDGE("TokenBridgeV2"),
  RESERVE("ReserveV2"),
  WRAPPED_TOKEN("WrappedTokenV2"),
  REMOTE_ACCOUNT("RemoteAccountV2"),
  /** The init code of version 1 gives its addresses. */
  ORDERS_V1("Orders"),
  TOKEN_BRIDGE_V1("TokenBridge"),
  RESERVE_V1("Reserve"),

  PING_PONG("PingPong"),
  TOKEN("CrosschainTokenV2"),
  RELAY("Relay"),
  REGISTRY("RollupRegistry"),
  /** Networks that run the first settlement contract are served too: it has the same ABI. */
  SETTLEMENT("SuperblockSettlementV2");

  /** The ABI of Permit2's errors, which cause most order failures. We do not compile Permit2. */
  private static final JsonNode PERMIT2_ERRORS =
      JsonMapper.shared()
          .readTree(
              """
              [{"name": "InvalidNonce", "inputs": []},
               {"name": "InvalidSigner", "inputs": []},
               {"name": "InvalidSignature", "inputs": []},
               {"name": "InvalidSignatureLength", "inputs": []},
               {"name": "InvalidContractSignature", "inputs": []},
               {"name": "SignatureExpired", "inputs": [{"name": "deadline", "type": "uint256"}]}]
              """);

  private final JsonNode json;
  private final Map<String, Bytes> selectors = new HashMap<>();
  private final Map<Hash32, String> events = new HashMap<>();
  private final Map<Bytes, JsonNode> errors = new HashMap<>();

  ContractArtifact(String contract) {
    var resource = ContractArtifact.class.getResourceAsStream("/contracts/" + contract + ".json");
    this.json = JsonMapper.shared().readTree(resource);
    for (var entry : json.required("abi")) {
      var name = entry.path("name").asString("");
      var signature = name + types(entry.path("inputs"));
      switch (entry.required("type").stringValue()) {
        case "function" -> selectors.put(name, Abi.selector(signature));
        case "event" -> events.put(Abi.hash(signature), name);
        case "error" -> errors.put(Abi.selector(signature), entry);
        default -> {}
      }
    }
  }

  /** Returns the data of the transaction that deploys the contract. */
  Bytes creation(Object... arguments) {
    return Bytes.fromHex(json.required("bytecode").stringValue()).concat(Abi.encode(arguments));
  }

  /**
   * Returns the mailbox's runtime bytecode with this owner filled in. Fails for other contracts.
   */
  Bytes code(Address owner) {
    var code =
        ByteBuffer.wrap(Bytes.fromHex(json.required("deployedBytecode").stringValue()).toArray());
    for (var offset : json.required("ownerOffsets")) {
      code.put(offset.intValue(), Abi.encode(owner).toArray());
    }
    return Bytes.of(code.array());
  }

  Bytes selector(String function) {
    return requireNonNull(selectors.get(function), function);
  }

  Bytes call(String function, Object... arguments) {
    return selector(function).concat(Abi.encode(arguments));
  }

  boolean isCallOf(String function, Bytes input) {
    return input.size() >= Abi.SELECTOR_SIZE
        && input.slice(0, Abi.SELECTOR_SIZE).equals(selector(function));
  }

  <R> ContractCall<R> query(Function<AbiValues, R> result, String function, Object... arguments) {
    return new ContractCall<>(
        call(function, arguments), returned -> result.apply(new AbiValues(returned)));
  }

  /** Returns the event's name, or an empty text if the contract has no such event. */
  String eventName(ContractLog log) {
    return log.topics().isEmpty() ? "" : events.getOrDefault(log.topics().getFirst(), "");
  }

  /** Returns the named event's signature hash, which is topic 0 of its logs. */
  Hash32 topic(String event) {
    return events.entrySet().stream()
        .filter(each -> each.getValue().equals(event))
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  /** Finds an error's ABI entry in any of the contracts. */
  static Optional<JsonNode> error(Bytes selector) {
    return Stream.of(values())
        .flatMap(each -> Stream.ofNullable(each.errors.get(selector)))
        .findFirst()
        .or(() ->
            PERMIT2_ERRORS.valueStream().filter(it -> selectorOf(it).equals(selector)).findFirst());
  }

  private static Bytes selectorOf(JsonNode entry) {
    return Abi.selector(entry.required("name").stringValue() + types(entry.required("inputs")));
  }

  JsonNode abi() {
    return json.required("abi");
  }

  JsonNode storageLayout() {
    return json.required("storageLayout");
  }

  static String types(JsonNode parameters) {
    var types = new StringJoiner(",", "(", ")");
    for (var each : parameters) {
      types.add(
          each.required("type").stringValue().replace("tuple", types(each.path("components"))));
    }
    return types.toString();
  }
}
