package network.superblock.clients.execution.rpc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.CallWatch;
import network.superblock.contracts.AssetTransfer;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.Transaction;
import tools.jackson.databind.JsonNode;

/**
 * Configures the tracers of the {@code debug} methods, and reads their results.
 *
 * <p>Some tracers copy the calldata of every inner call. An attacker could use that to exhaust the
 * execution client's memory, because passing 500 kB costs only 100 gas. Affected are geth's {@code
 * callTracer} with inner calls enabled, and op-reth's {@code callTracer} and {@code
 * prestateTracer}. So we first measure the calldata with {@link #SELECTORS}, which copies none.
 */
public final class Tracers {

  /** The tracer that counts a transaction's calls by function selector and calldata size. */
  public static final String SELECTORS = "4byteTracer";

  /** The tracer that returns a transaction's output, error and gas used. */
  public static final String OUTCOME = "callTracer";

  public static final Map<String, Object> ONLY_TOP_CALL = Map.of("onlyTopCall", true);

  /** Makes {@code callTracer} return logs, along with all inner calls and their inputs. */
  public static final Map<String, Object> WITH_LOGS = Map.of("withLog", true);

  /**
   * The limit on the total calldata of a transaction's inner calls. Above it we do not trace the
   * transaction, because tracers copy all calldata into memory. Valid legs stay far below it.
   */
  public static final long MAX_INPUT_BYTES = 16 << 20;

  /**
   * Options that run {@code callTracer} and {@code 4byteTracer} together. Only geth accepts them.
   */
  public static final Map<String, Object> SUMMARY =
      options("muxTracer", Map.of(OUTCOME, ONLY_TOP_CALL, SELECTORS, Map.of()));

  private static final int SELECTOR_SIZE = 4;
  private static final String OVER_LIMIT = "over the limit of the watch";

  private Tracers() {}

  /** Returns the options of a {@code debug_trace*} request for one tracer. */
  public static Map<String, Object> options(String tracer, Map<String, ?> configuration) {
    return Map.of("tracer", tracer, "tracerConfig", configuration);
  }

  /** Parses one transaction's combined result of {@code callTracer} and {@code 4byteTracer}. */
  public static CallSummary summary(JsonNode both) {
    return summary(Hex.required(both, OUTCOME), Hex.required(both, SELECTORS));
  }

  /** Parses one transaction's separate results of {@code callTracer} and {@code 4byteTracer}. */
  public static CallSummary summary(JsonNode outcome, JsonNode selectors) {
    return new CallSummary(
        Hex.field(outcome, "error").map(JsonNode::asString),
        Hex.field(outcome, "output").map(Hex::bytes).orElse(Bytes.EMPTY),
        Hex.quantity(Hex.required(outcome, "gasUsed")),
        callsBySelector(selectors),
        inputBytes(selectors));
  }

  /**
   * Summarizes a transaction as failed because its calls pass too much data to be traced safely.
   */
  static CallSummary summaryWithoutOutcome(JsonNode selectors) {
    return new CallSummary(
        Optional.of("it passes too many bytes to be traced"),
        Bytes.EMPTY,
        0,
        callsBySelector(selectors),
        inputBytes(selectors));
  }

  /**
   * Counts the calls per selector in a {@code 4byteTracer} result, whose keys have the form {@code
   * selector-size}.
   */
  public static Map<Bytes, Long> callsBySelector(JsonNode selectors) {
    var calls = new HashMap<Bytes, Long>();
    selectors.forEachEntry((key, count) ->
        calls.merge(Bytes.fromHex(key.substring(0, key.indexOf('-'))), count.asLong(), Long::sum));
    return calls;
  }

  /** Returns the total input size of a transaction's calls, from a {@code 4byteTracer} result. */
  public static long inputBytes(JsonNode selectors) {
    var bytes = 0L;
    for (var entry : selectors.properties()) {
      var rest = Long.parseLong(entry.getKey().substring(entry.getKey().indexOf('-') + 1));
      bytes += entry.getValue().asLong() * (SELECTOR_SIZE + rest);
    }
    return bytes;
  }

  /**
   * Lists the logs of a {@code callTracer} frame and its inner calls in execution order. A log's
   * {@code position} is the number of inner calls that precede it.
   */
  public static List<ContractLog> logsOf(JsonNode call) {
    var logs = new ArrayList<ContractLog>();
    if (call.has("error")) {
      return logs;
    }
    var inner = call.path("calls");
    var done = 0;
    for (var log : call.path("logs")) {
      for (var before = Hex.quantity(Hex.required(log, "position")); done < before; done++) {
        logs.addAll(logsOf(inner.path(done)));
      }
      logs.add(BlockJson.log(log));
    }
    inner.valueStream().skip(done).map(Tracers::logsOf).forEach(logs::addAll);
    return logs;
  }

  /** Lists the lasting transfers of ether in a {@code callTracer} frame and its inner calls. */
  static Stream<ContractLog> etherTransfersOf(JsonNode call) {
    if (call.has("error")) {
      return Stream.empty();
    }
    var own =
        Hex.field(call, "value")
            .map(Hex::integer)
            .filter(wei ->
                wei.signum() > 0
                    && !call.path("type").asString("").matches("DELEGATECALL|CALLCODE"))
            .map(wei ->
                AssetTransfer.etherLog(
                    Hex.address(call.path("from")), Hex.address(call.path("to")), wei));
    return Stream.concat(
        own.stream(), call.path("calls").valueStream().flatMap(Tracers::etherTransfersOf));
  }

  /** Returns a JavaScript tracer that finds the first failed call of a given contract function. */
  public static String script(CallWatch watch) {
    // This JavaScript tracer throws if a transaction makes too many calls or passes too much
    // calldata. An exception is the only way to stop geth from copying more calldata for the
    // tracer.
    return """
    {
      calls: 0, bytes: 0, isOver: false, watched: [], failure: null,
      isWatched: function (type, to, input) {
        return (type === "CALL" || type === "STATICCALL") && input.length >= 4
          && ((input[0] * 256 + input[1]) * 256 + input[2]) * 256 + input[3] === %s
          && toHex(to) === "%s";
      },
      enter: function (frame) {
        var input = frame.getInput();
        this.watched.push(this.isWatched(frame.getType(), frame.getTo(), input));
        this.calls += 1;
        this.bytes += input.length;
        this.isOver = this.calls > %s || this.bytes > %s;
        if (this.isOver) {
          throw new Error("%s");
        }
      },
      exit: function (result) {
        if (this.watched.pop() && !this.failure && result.getError()) {
          this.failure = {error: result.getError(), output: toHex(result.getOutput())};
        }
      },
      fault: function () {},
      result: function (top) {
        if (!this.failure && top.error && this.isWatched(top.type, top.to, top.input)) {
          this.failure = {error: top.error, output: toHex(top.output)};
        }
        return {isOver: this.isOver, failure: this.failure};
      }
    }\
    """
        .formatted(
            watch.selector(), watch.contract(), watch.maxCalls(), watch.maxBytes(), OVER_LIMIT);
  }

  /** Runs a trace that looks for a function's first failed call, and parses the result. */
  public static CallWatch.Result watched(Supplier<JsonNode> call) {
    JsonNode result;
    try {
      result = call.get();
    } catch (JsonRpcException e) {
      // Our JavaScript tracer throws if a transaction makes too many calls or passes too much
      // calldata. Geth reports that as an RPC error. Anvil finishes the trace, so the result has a
      // flag for it too.
      if (e.nodeMessage().contains(OVER_LIMIT)) {
        return new CallWatch.OverLimit();
      }
      throw e;
    }
    if (Hex.required(result, "isOver").asBoolean()) {
      return new CallWatch.OverLimit();
    }
    return Hex.field(result, "failure")
        .<CallWatch.Result>map(failure ->
            new CallWatch.Failure(
                failure.path("error").asString(), Hex.bytes(Hex.required(failure, "output"))))
        .orElseGet(CallWatch.NoFailure::new);
  }

  /** Writes a transaction as the first parameter of {@code debug_traceCall}. */
  public static Map<String, Object> call(Address sender, Transaction body) {
    var call = new HashMap<String, Object>();
    call.put("from", sender.toString());
    body.recipient().ifPresent(to -> call.put("to", to.toString()));
    call.put("nonce", Hex.of(body.nonce()));
    call.put("gas", Hex.of(body.gasLimit()));
    call.put("maxFeePerGas", Hex.of(body.feeCap().amount()));
    call.put("maxPriorityFeePerGas", Hex.of(body.tipCap().amount()));
    call.put("value", Hex.of(body.value().amount()));
    call.put("input", body.data().toString());
    call.put("accessList", body.accessList().stream().map(Tracers::entry).toList());
    if (!body.authorizations().isEmpty()) {
      call.put(
          "authorizationList",
          body.authorizations().stream().map(Authorization::toJsonRpc).toList());
    }
    return call;
  }

  private static Map<String, Object> entry(AccessListEntry entry) {
    var keys = entry.storageKeys().stream().map(Hash32::toString).toList();
    return Map.of("address", entry.account().toString(), "storageKeys", keys);
  }
}
