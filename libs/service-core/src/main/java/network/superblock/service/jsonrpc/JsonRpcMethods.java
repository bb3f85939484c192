package network.superblock.service.jsonrpc;

import java.util.function.Supplier;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.service.security.Caller;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** The methods that a JSON-RPC server offers. */
public interface JsonRpcMethods {

  /** Executes a JSON-RPC method, or fails with a {@link JsonRpcException}. */
  Mono<JsonNode> call(Caller caller, String method, ArrayNode parameters);

  /** Parses a JSON-RPC call's first parameter, reporting a bad value as "invalid params". */
  static <T> T parsed(Supplier<T> firstParameter) {
    try {
      return firstParameter.get();
    } catch (IllegalArgumentException e) {
      throw JsonRpcException.invalidParams("invalid argument 0: " + e.getMessage());
    }
  }
}
