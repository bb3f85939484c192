package network.superblock.sequencer.proxy;

import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Hash32;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/** Identifies the block in a newPayload request or a getPayload response. */
record PayloadHeader(long number, Hash32 hash, Hash32 parentHash) {

  private static final List<String> FIELDS = List.of("blockNumber", "blockHash", "parentHash");

  /**
   * Extracts the block header, if any, from an Engine API message. Stops parsing once it has the
   * header's fields, to avoid delaying op-node.
   */
  static Optional<PayloadHeader> in(byte[] json) {
    var found = JsonMapper.shared().createObjectNode();
    try (var parser = JsonMapper.shared().createParser(json)) {
      while (found.size() < FIELDS.size() && parser.nextToken() != null) {
        if (parser.hasToken(JsonToken.PROPERTY_NAME) && FIELDS.contains(parser.currentName())) {
          found.put(parser.currentName(), parser.nextStringValue());
        }
      }
      return Optional.of(
          new PayloadHeader(
              Hex.quantity(Hex.required(found, "blockNumber")),
              Hex.hash(Hex.required(found, "blockHash")),
              Hex.hash(Hex.required(found, "parentHash"))));
    } catch (JacksonException | UnavailableException _) {
      return Optional.empty();
    }
  }
}
