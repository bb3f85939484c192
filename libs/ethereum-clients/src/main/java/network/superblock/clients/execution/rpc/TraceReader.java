package network.superblock.clients.execution.rpc;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.CallFrame;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.databind.JsonNode;

/** Reads what {@code callTracer} answers. */
final class TraceReader {

  private TraceReader() {}

  static CallFrame frame(JsonNode call) {
    var calls = call.path("calls").valueStream().map(TraceReader::frame).toList();
    return new CallFrame(
        kind(Hex.required(call, "type").asString()),
        Hex.address(Hex.required(call, "from")),
        Hex.field(call, "to").map(Hex::address),
        Hex.field(call, "input").map(Hex::bytes).orElse(Bytes.EMPTY),
        Hex.field(call, "output").map(Hex::bytes).orElse(Bytes.EMPTY),
        Hex.field(call, "error").map(JsonNode::asString),
        calls);
  }

  static ContractLog log(JsonNode log) {
    var topics = log.path("topics").valueStream().map(Hex::hash).toList();
    return new ContractLog(
        Hex.address(Hex.required(log, "address")), topics, Hex.bytes(Hex.required(log, "data")));
  }

  private static CallFrame.Kind kind(String type) {
    try {
      return CallFrame.Kind.valueOf(type);
    } catch (IllegalArgumentException _) {
      throw new UnavailableException("the execution client traced a call of unknown type " + type);
    }
  }
}
