package network.superblock.sequencer.calls;

import java.util.ArrayList;
import java.util.List;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Bounds the work of a user's call that executes code, whatever the client's own settings are. */
final class GasCap {

  /** No transaction can have more gas (EIP-7825). */
  static final long GAS = 1 << 24;

  private static final long SMALLEST_TRANSACTION = 21_000;
  private static final int SIMULATED_CALLS = 256;

  private GasCap() {}

  /**
   * Lowers the gas in a call's parameters to the cap.
   *
   * @throws JsonRpcException if the call asks for work that gas does not measure
   */
  static void apply(String method, ArrayNode parameters) {
    switch (method) {
      case "eth_call", "eth_estimateGas", "eth_createAccessList" -> {
        if (parameters.path(0) instanceof ObjectNode call) {
          var gas = gasOf(call);
          // Geth's estimate takes a smaller limit for none.
          var isSet = gas >= (method.equals("eth_estimateGas") ? SMALLEST_TRANSACTION : 1);
          setGas(call, isSet ? Math.min(gas, GAS) : GAS);
        }
        // BLOCKHASH would walk the whole chain back to such a number, for 20 gas.
        if (!isAbsent(field(parameters.path(3), "number"))) {
          throw JsonRpcException.invalidParams("only eth_simulateV1 can override a block's number");
        }
      }
      case "eth_fillTransaction" -> {
        if (!isAbsent(field(parameters.path(0), "blobs"))) {
          throw JsonRpcException.invalidParams("this rollup takes no blobs");
        }
      }
      case "eth_simulateV1" -> share(simulatedCalls(parameters.path(0)));
      default -> {}
    }
  }

  private static List<ObjectNode> simulatedCalls(JsonNode options) {
    var calls = new ArrayList<ObjectNode>();
    for (var block : field(options, "blockStateCalls")) {
      for (var call : field(block, "calls")) {
        // Geth would run a null as an empty call with all the gas.
        if (!(call instanceof ObjectNode fields) || calls.size() == SIMULATED_CALLS) {
          throw JsonRpcException.invalidParams(
              "a simulation has at most " + SIMULATED_CALLS + " calls, and each is an object");
        }
        calls.add(fields);
      }
    }
    return calls;
  }

  /** The calls that name no gas share what the others leave. */
  private static void share(List<ObjectNode> calls) {
    var left = GAS - calls.stream().mapToLong(call -> Math.min(gasOf(call), GAS + 1)).sum();
    var open = calls.stream().filter(call -> gasOf(call) == 0).count();
    if (left < open * SMALLEST_TRANSACTION) {
      throw JsonRpcException.invalidParams(
          "the calls of a simulation have at most " + GAS + " gas together");
    }
    calls.forEach(call -> setGas(call, gasOf(call) == 0 ? left / open : gasOf(call)));
  }

  /** Returns 0 if the call names no gas. */
  private static long gasOf(ObjectNode call) {
    var gas = field(call, "gas");
    if (isAbsent(gas)) {
      return 0;
    }
    var text = gas.isString() ? gas.stringValue() : "";
    if (!text.matches("0x\\p{XDigit}{1,16}")) {
      throw JsonRpcException.invalidParams("gas is a hex number of at most 64 bits");
    }
    var value = Long.parseUnsignedLong(text.substring(2), 16);
    return value < 0 ? Long.MAX_VALUE : value;
  }

  /** Anvil reads {@code gasLimit} as another name for {@code gas}. */
  private static void setGas(ObjectNode call, long gas) {
    call.put("gas", Hex.of(gas)).remove("gasLimit");
  }

  static boolean isAbsent(JsonNode value) {
    return value.isMissingNode() || value.isNull();
  }

  /** Geth matches names in any case, so another spelling would get past the limits. */
  static JsonNode field(JsonNode object, String name) {
    for (var other : object.propertyNames()) {
      if (other.equalsIgnoreCase(name) && !other.equals(name)) {
        throw JsonRpcException.invalidParams("write " + other + " as " + name);
      }
    }
    return object.path(name);
  }
}
