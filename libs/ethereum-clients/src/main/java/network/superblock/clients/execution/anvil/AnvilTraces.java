package network.superblock.clients.execution.anvil;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.execution.rpc.Tracers;
import network.superblock.ethereum.Hash32;
import tools.jackson.databind.JsonNode;

/** Traces the transactions of a block that anvil has mined. Anvil runs one tracer at a time. */
record AnvilTraces(EthereumRpc rpc) {

  List<CallSummary> summaries(Hash32 block) {
    var outcomes = trace(block, Tracers.OUTCOME, Tracers.ONLY_TOP_CALL);
    var selectors = trace(block, Tracers.SELECTORS, Map.of());
    // Anvil's block trace reports cumulative gas, so take each transaction's from its receipt.
    var receipts = rpc.call("eth_getBlockReceipts", block.toString());
    return IntStream.range(0, outcomes.size())
        .mapToObj(i -> {
          var outcome =
              outcomes.get(i).asObject().set("gasUsed", Hex.required(receipts.path(i), "gasUsed"));
          return Tracers.summary(outcome, selectors.get(i));
        })
        .toList();
  }

  private List<JsonNode> trace(Hash32 block, String tracer, Map<String, ?> configuration) {
    var options = Tracers.options(tracer, configuration);
    return rpc.traceBlock("debug_traceBlockByHash", block.toString(), options);
  }
}
