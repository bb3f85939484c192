package network.superblock.xtqueue.trace;

import java.util.ArrayList;
import java.util.Locale;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the result of {@code trace_transaction} to that of {@code callTracer}, without logs.
 * Anvil stores the former with each transaction, so it needs no state of an old block.
 */
final class ParityTraces {

  private ParityTraces() {}

  /** Nests a transaction's calls, which the node lists in the order in which they began. */
  static JsonNode nested(JsonNode traces) {
    var open = new ArrayList<ObjectNode>();
    for (var trace : traces) {
      var depth = trace.path("traceAddress").size();
      if (depth > open.size() || (depth == 0 && !open.isEmpty())) {
        throw new MalformedResponseException("a trace has a call without a caller");
      }
      open.subList(depth, open.size()).clear();
      var frame = frameOf(trace);
      if (depth > 0) {
        open.getLast().withArrayProperty("calls").add(frame);
      }
      open.add(frame);
    }
    if (open.isEmpty()) {
      throw new MalformedResponseException("the node has no trace of the transaction");
    }
    return open.getFirst();
  }

  private static ObjectNode frameOf(JsonNode trace) {
    var action = trace.path("action");
    var result = trace.path("result");
    var frame = JsonNodeFactory.instance.objectNode();
    var type = trace.path("type").asString("");
    switch (type) {
      case "create" -> {
        type = action.path("creationMethod").asString(type);
        copy(frame, "from", action.path("from"));
        copy(frame, "to", result.path("address"));
        copy(frame, "input", action.path("init"));
        copy(frame, "output", result.path("code"));
        copy(frame, "value", action.path("value"));
      }
      case "suicide" -> {
        type = "selfdestruct";
        copy(frame, "from", action.path("address"));
        copy(frame, "to", action.path("refundAddress"));
        copy(frame, "value", action.path("balance"));
      }
      default -> {
        type = action.path("callType").asString(type);
        copy(frame, "from", action.path("from"));
        copy(frame, "to", action.path("to"));
        copy(frame, "input", action.path("input"));
        copy(frame, "output", result.path("output"));
        copy(frame, "value", action.path("value"));
      }
    }
    copy(frame, "gasUsed", result.path("gasUsed"));
    copy(frame, "error", trace.path("error"));
    return frame.put("type", type.toUpperCase(Locale.ROOT));
  }

  private static void copy(ObjectNode frame, String field, JsonNode value) {
    if (value.isString()) {
      frame.set(field, value);
    }
  }
}
