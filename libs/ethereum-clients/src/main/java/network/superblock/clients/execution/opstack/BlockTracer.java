package network.superblock.clients.execution.opstack;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.execution.rpc.Tracers;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.block.LogsBloom;
import network.superblock.ethereum.block.Receipt;
import network.superblock.ethereum.transaction.Deposit;
import tools.jackson.databind.JsonNode;

/**
 * Traces a built block, but stops before the first transaction whose inner calls pass over {@link
 * Tracers#MAX_INPUT_BYTES} of calldata, since tracing it could exhaust op-reth's memory.
 */
final class BlockTracer {

  /** The largest block to send for tracing: op-geth accepts 5 MiB, and hex doubles the size. */
  static final int LARGEST_BLOCK_SENT = 2 << 20;

  /** A deposit's receipt has had this version since the fork Canyon. */
  private static final long DEPOSIT_RECEIPT_VERSION = 1;

  private final EthereumRpc rpc;
  private final EthereumBlock block;
  private final Runnable execute;
  private final List<JsonNode> selectors;

  /**
   * Runs a cheap trace that measures the calldata of a block's inner calls, to learn which
   * transactions can be traced in full without exhausting the execution client's memory.
   *
   * @param execute makes the client import the block
   */
  BlockTracer(EthereumRpc rpc, EthereumBlock block, Runnable execute) {
    this.rpc = rpc;
    this.block = block;
    this.execute = execute;
    this.selectors =
        trace(block.transactions().size(), Tracers.options(Tracers.SELECTORS, Map.of())).stream()
            .takeWhile(it -> Tracers.inputBytes(it) <= Tracers.MAX_INPUT_BYTES)
            .toList();
  }

  List<CallSummary> summaries() {
    var outcomes = trace(Tracers.options(Tracers.OUTCOME, Tracers.ONLY_TOP_CALL));
    return IntStream.range(0, outcomes.size())
        .mapToObj(i -> Tracers.summary(outcomes.get(i), selectors.get(i)))
        .toList();
  }

  /**
   * Reconstructs a block's receipts by tracing it. They may be incomplete, so the caller must check
   * them against the receipts root.
   */
  List<Bytes> receipts() {
    // Tracing logs makes the execution client return the calldata of every inner call too. Skip the
    // trace if that would make the response too large.
    if (selectors.stream().mapToLong(Tracers::inputBytes).sum() > Tracers.MAX_INPUT_BYTES) {
      return List.of();
    }
    var receipts = new ArrayList<Bytes>();
    var nonces = new HashMap<String, Long>();
    var gasUsed = 0L;
    for (var call : trace(Tracers.options(Tracers.OUTCOME, Tracers.WITH_LOGS))) {
      var raw = block.transactions().get(receipts.size());
      var logs = Tracers.logsOf(call);
      var ofDeposit =
          Deposit.is(raw)
              ? List.of(nextNonce(nonces, raw), DEPOSIT_RECEIPT_VERSION)
              : List.<Long>of();
      gasUsed += Hex.quantity(Hex.required(call, "gasUsed"));
      var hasSucceeded = !call.has("error") && !(Deposit.is(raw) && isEmpty(call));
      receipts.add(
          new Receipt(
                  KnownForks.typeOf(raw),
                  hasSucceeded,
                  gasUsed,
                  LogsBloom.of(logs),
                  logs,
                  ofDeposit)
              .encoded());
    }
    return List.copyOf(receipts);
  }

  /**
   * Returns true if a transaction's trace shows that its call never ran, as when an OP Stack
   * deposit fails early. Such a trace has no error field: it shows a STOP, or on op-reth a call to
   * the zero address that uses all its gas.
   */
  private static boolean isEmpty(JsonNode call) {
    return call.path("type").asString("").equals("STOP")
        || (call.path("to").asString("").equals(Address.ZERO.toString())
            && call.path("gas").equals(call.path("gasUsed")));
  }

  /**
   * Works out the nonce that a deposit uses. A deposit does not name its nonce, but its receipt
   * does.
   */
  private long nextNonce(Map<String, Long> used, Bytes deposit) {
    var parent = block.header().parentHash().toString();
    return used.compute(
        OpBlockRules.deposit(deposit).sender().toString(),
        (sender, last) ->
            last == null
                ? Hex.quantity(rpc.call("eth_getTransactionCount", sender, parent))
                : last + 1);
  }

  /** Traces a block, but stops before a transaction whose calldata could exhaust memory. */
  List<JsonNode> trace(Map<String, ?> options) {
    return trace(selectors.size(), options);
  }

  private List<JsonNode> trace(int count, Map<String, ?> options) {
    var sent = new EthereumBlock(block.header(), block.transactions().subList(0, count)).encoded();
    if (sent.size() > LARGEST_BLOCK_SENT && count == block.transactions().size()) {
      execute.run();
      var hash = block.header().hash().toString();
      // This block exceeds op-geth's request size limit, so ask for its trace by hash. If the
      // client does not know the hash, as with op-reth, send the whole block, which op-reth
      // accepts.
      if (!rpc.call("eth_getHeaderByHash", hash).isNull()) {
        return rpc.traceBlock("debug_traceBlockByHash", hash, options);
      }
    }
    return rpc.traceBlock("debug_traceBlock", sent.toString(), options);
  }
}
