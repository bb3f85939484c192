package network.superblock.service.jsonrpc;

import network.superblock.service.security.Caller;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** The methods that a JSON-RPC server offers. */
public interface JsonRpcMethods {

  /**
   * Gives the result of a call, or fails with a {@link
   * network.superblock.ethereum.jsonrpc.JsonRpcException}.
   */
  Mono<JsonNode> call(Caller caller, String method, ArrayNode parameters);
}
