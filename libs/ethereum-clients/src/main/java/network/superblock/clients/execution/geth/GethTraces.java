package network.superblock.clients.execution.geth;

import java.util.List;
import java.util.Map;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.CallWatch;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.execution.rpc.Tracers;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding.Decoded;

/** Traces the transactions of a block that geth has not adopted. */
record GethTraces(EthereumRpc rpc, TransactionDecoder decoder) {

  List<CallSummary> summaries(Payload built) {
    var block = built.block().encoded().toString();
    return rpc.traceBlock("debug_traceBlock", block, Tracers.SUMMARY).stream()
        .map(Tracers::summary)
        .toList();
  }

  /**
   * Geth traces a transaction by its hash only if its block is adopted, and a trace of the whole
   * block would start a JavaScript machine for each transaction. So this repeats it as a call.
   */
  CallWatch.Result watch(Payload executed, int index, CallWatch watch) {
    if (!(decoder.decode(executed.block().transactions().get(index))
        instanceof Decoded(var signed))) {
      throw new IllegalArgumentException("transaction " + index + " cannot be a leg");
    }
    var call = Tracers.call(signed.sender(), signed.body());
    var options = Map.of("tracer", Tracers.script(watch), "txIndex", Hex.of(index));
    return Tracers.watched(
        () -> rpc.callUntrusted("debug_traceCall", call, executed.hash().toString(), options));
  }
}
