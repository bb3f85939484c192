package network.superblock.clients.execution.opstack;

import static network.superblock.clients.execution.engine.EngineJson.MAPPER;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.clients.execution.engine.ExecutionPayloadV3;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the JSON that op-node and its client exchange. A method throws an {@link
 * UnavailableException} if it cannot read its input.
 */
public final class OpJson {

  private OpJson() {}

  /**
   * Parses the payload attributes with which op-node requests a child block of {@code parent}.
   *
   * @param isClosed true if the block may hold only op-node's transactions, as with {@code
   *     noTxPool}
   */
  public static BlockAttributes attributes(BlockRef parent, JsonNode attributes, boolean isClosed) {
    var op =
        new OpAttributes(
            Bytes.of(MAPPER.writeValueAsBytes(attributes)),
            Hex.bytesList(attributes.path("transactions")),
            isClosed);
    return new BlockAttributes(
        parent,
        Instant.ofEpochSecond(Hex.quantity(Hex.required(attributes, "timestamp"))),
        Hex.address(Hex.required(attributes, "suggestedFeeRecipient")),
        Hex.hash(Hex.required(attributes, "prevRandao")),
        Optional.of(op));
  }

  /**
   * Makes up payload attributes for a test block, by copying its parent's L1 attributes and fee
   * parameters. op-node would reject such a block.
   */
  public static BlockAttributes attributesAfter(EthereumBlock parent) {
    var header = parent.header();
    // An OP Stack header's extraData has a version byte and eight bytes of EIP-1559 parameters. The
    // Jovian fork appends the minimum base fee.
    var extra = header.extraData();
    var json =
        MAPPER
            .createObjectNode()
            .put("timestamp", Hex.of(header.timestamp().getEpochSecond() + 1))
            .put("prevRandao", header.randomness().toString())
            .put("suggestedFeeRecipient", header.feeRecipient().toString())
            .put("parentBeaconBlockRoot", header.parentBeaconBlockRoot().toString())
            .put("gasLimit", Hex.of(header.gasLimit()))
            .put("eip1559Params", extra.slice(1, 9).toString());
    if (extra.size() > 9) {
      json.put("minBaseFee", new BigInteger(1, extra.slice(9, 17).toArray()));
    }
    json.putArray("withdrawals");
    json.putArray("transactions").add(parent.transactions().getFirst().toString());
    return attributes(header.ref(), json, /* isClosed= */ false);
  }

  /** Reads the result of {@code engine_getPayloadV4} or {@code V5}, and checks the block's hash. */
  public static Payload payload(JsonNode envelope) {
    var beaconRoot = Hex.hash(Hex.required(envelope, "parentBeaconBlockRoot"));
    try {
      return MAPPER
          .treeToValue(Hex.required(envelope, "executionPayload"), ExecutionPayloadV3.class)
          .toPayload(beaconRoot, Hex.bytesList(envelope.path("executionRequests")))
          .orElseThrow(() ->
              new WrongClientException(
                  "the execution client built a block that does not hash to its hash: has its"
                      + " chain reached the fork Isthmus, or a fork with a new header?"));
    } catch (JacksonException e) {
      throw new UnavailableException("the execution client's payload cannot be read", e);
    }
  }

  /** Writes a block as the result of {@code engine_getPayloadV4} or {@code V5}. */
  public static JsonNode envelope(Payload payload) {
    var envelope = MAPPER.createObjectNode();
    envelope.set("executionPayload", MAPPER.valueToTree(ExecutionPayloadV3.of(payload.block())));
    // op-node does not compare bids of block builders, so the payload's blockValue can be zero.
    envelope.put("blockValue", "0x0");
    var blobs = envelope.putObject("blobsBundle");
    List.of("commitments", "proofs", "blobs").forEach(blobs::putArray);
    envelope.set("executionRequests", MAPPER.valueToTree(payload.requests()));
    envelope.put("shouldOverrideBuilder", false);
    return envelope.put(
        "parentBeaconBlockRoot", payload.header().parentBeaconBlockRoot().toString());
  }

  /** Reads the reason from the data of op-geth's error for invalid attributes. */
  static String errorIn(String data) {
    return data.startsWith("{") ? MAPPER.readTree(data).path("err").asString(data) : data;
  }

  /** Returns the JSON of the payload attributes exactly as op-node sent it. */
  static ObjectNode unchanged(OpAttributes attributes) {
    return (ObjectNode) MAPPER.readTree(attributes.json().toArray());
  }

  /**
   * Returns payload attributes for a block of exactly these transactions. They set {@code
   * noTxPool}, because without that flag an invalid transaction makes op-geth's Engine API hang
   * until a restart.
   */
  static ObjectNode withOnly(OpAttributes attributes, List<Bytes> transactions) {
    return unchanged(attributes)
        .put("noTxPool", true)
        .set("transactions", MAPPER.valueToTree(transactions));
  }
}
