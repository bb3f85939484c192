package network.superblock.clients.execution.engine;

import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Calls the Engine API of one endpoint. Throws as {@link EthereumRpc} does, and an {@link
 * UnavailableException} if a response is malformed.
 */
public final class EngineApi {

  private final EthereumRpc rpc;

  public EngineApi(EthereumRpc rpc) {
    this.rpc = rpc;
  }

  /** Executes a block on the client, without changing its head. */
  public PayloadStatusV1 newPayloadV4(
      ExecutionPayloadV3 payload,
      List<Hash32> expectedBlobVersionedHashes,
      Hash32 parentBeaconBlockRoot,
      List<Bytes> executionRequests) {
    return call(
        PayloadStatusV1.class,
        "engine_newPayloadV4",
        payload,
        expectedBlobVersionedHashes,
        parentBeaconBlockRoot,
        executionRequests);
  }

  /** Moves the client's head. With attributes, the client also begins to build the next block. */
  public ForkchoiceUpdatedResponse forkchoiceUpdatedV3(
      ForkchoiceStateV1 state, Optional<PayloadAttributesV3> attributes) {
    return call(ForkchoiceUpdatedResponse.class, "engine_forkchoiceUpdatedV3", state, attributes);
  }

  /**
   * Builds a block on the head, without making it canonical. Geth serves {@code
   * testing_buildBlockV1} on its ordinary RPC endpoint, although it uses Engine API types.
   *
   * @param transactions the block's transactions, in order; if absent, the client uses its mempool
   */
  public GetPayloadResponse buildBlockV1(
      Hash32 parent,
      PayloadAttributesV3 attributes,
      Optional<List<Bytes>> transactions,
      Bytes extraData) {
    return call(
        GetPayloadResponse.class,
        "testing_buildBlockV1",
        parent,
        attributes,
        transactions,
        extraData);
  }

  private <T> T call(Class<T> type, String method, Object... params) {
    JsonNode array = EngineJson.MAPPER.valueToTree(params);
    var result = rpc.call(method, array.valueStream().toArray());
    if (result.isNull()) {
      throw new UnavailableException("the execution client gave no response to " + method);
    }
    try {
      return EngineJson.MAPPER.treeToValue(result, type);
    } catch (JacksonException e) {
      throw new UnavailableException(
          "the execution client's response to " + method + " cannot be read", e);
    }
  }
}
