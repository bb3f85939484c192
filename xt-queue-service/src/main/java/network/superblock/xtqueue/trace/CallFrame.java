package network.superblock.xtqueue.trace;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.ethereum.jsonrpc.Quantity;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.UntrustedText;
import tools.jackson.databind.JsonNode;

/**
 * One call in the result of a node's {@code callTracer}.
 *
 * @param type the opcode in upper case, such as {@code CALL}
 * @param error the node's error message; empty if the call has succeeded
 * @param isComplete whether the frame has all of its own calls and logs
 */
record CallFrame(
    ChainId chain,
    String type,
    Address from,
    Address to,
    Wei value,
    Bytes input,
    Bytes output,
    long gasUsed,
    Optional<String> error,
    List<CallFrame> calls,
    List<Log> logs,
    boolean isComplete) {

  /** The nesting limit of calls. It keeps a trace below the depth that JSON parsers accept. */
  static final int MAX_DEPTH = 128;

  /** OpenZeppelin's {@code FailedCall()}, which replaces a revert without data. */
  private static final Bytes FAILED_CALL = Bytes.fromHex("0xd6bda275");

  /** A log, and the number of the frame's calls that precede it. */
  record Log(ContractLog log, long position) {}

  boolean hasFailed() {
    return error.isPresent();
  }

  boolean isCreation() {
    return type.startsWith("CREATE");
  }

  /** Returns whether the call has failed without saying why. */
  boolean isBareRevert() {
    return hasFailed() && (output.isEmpty() || output.equals(FAILED_CALL));
  }

  /** Returns the last inner call, if this call has only passed on its failure. */
  Optional<CallFrame> cause() {
    return lastCall().filter(it -> it.hasFailed() && (it.output.equals(output) || isBareRevert()));
  }

  /** Returns the innermost call from which this call's failure has come. */
  CallFrame origin() {
    return cause().map(CallFrame::origin).orElse(this);
  }

  Optional<CallFrame> lastCall() {
    return calls.isEmpty() ? Optional.empty() : Optional.of(calls.getLast());
  }

  /** Lists this call and all calls inside it, in the order in which they began. */
  List<CallFrame> withInnerCalls() {
    var all = new ArrayList<>(List.of(this));
    calls.forEach(call -> all.addAll(call.withInnerCalls()));
    return all;
  }

  /** Merges each call of a clone with the call by which the clone delegates to its code. */
  CallFrame withClonesMerged(Predicate<CallFrame> callsClone) {
    var body = calls.size() == 1 && callsClone.test(this) ? calls.getFirst() : this;
    var inner = body.calls.stream().map(it -> it.withClonesMerged(callsClone)).toList();
    return new CallFrame(
        chain,
        type,
        from,
        to,
        value,
        input,
        output,
        gasUsed,
        error,
        inner,
        body.logs,
        body.isComplete);
  }

  /** Adds a last call at the origin of the failure, for an address whose code size it has read. */
  CallFrame withCodeCheckOf(Address address) {
    var inner = new ArrayList<>(calls);
    if (cause().isPresent()) {
      inner.add(inner.removeLast().withCodeCheckOf(address));
    } else {
      inner.add(
          new CallFrame(
              chain,
              "EXTCODESIZE",
              to,
              address,
              Wei.ZERO,
              Bytes.EMPTY,
              Bytes.EMPTY,
              0,
              Optional.empty(),
              List.of(),
              List.of(),
              true));
    }
    return new CallFrame(
        chain, type, from, to, value, input, output, gasUsed, error, inner, logs, isComplete);
  }

  /**
   * Parses the untrusted traces of one xT, and leaves out what exceeds their common limits. Not
   * thread-safe.
   */
  static final class Reader {

    /** The limit on the calls and logs of an xT. */
    static final int MAX_STEPS = 2_000;

    /** The limit on the input, output and log data of an xT, in bytes. */
    static final int MAX_BYTES = 4 << 20;

    private static final Address NOBODY = Address.of(new byte[20]);

    private int steps;
    private long bytes;

    /** Returns whether the limits are reached, so that further traces are not worth requesting. */
    boolean isFull() {
      return steps >= MAX_STEPS || bytes >= MAX_BYTES;
    }

    /** Parses a transaction's trace. Throws a runtime exception if it is malformed. */
    CallFrame read(ChainId chain, JsonNode json) {
      return read(chain, json, 1);
    }

    private CallFrame read(ChainId chain, JsonNode json, int depth) {
      steps++;
      var input = data(json, "input");
      var output = data(json, "output");
      var calls = new ArrayList<CallFrame>();
      while (calls.size() < json.path("calls").size() && depth < MAX_DEPTH && !isFull()) {
        calls.add(read(chain, json.path("calls").path(calls.size()), depth + 1));
      }
      var logs = new ArrayList<Log>();
      while (logs.size() < json.path("logs").size() && !isFull()) {
        logs.add(log(json.path("logs").path(logs.size())));
      }
      return new CallFrame(
          chain,
          UntrustedText.clean(json.path("type").asString(""), 16),
          Hex.address(Hex.required(json, "from")),
          // A failed creation has no address.
          Hex.field(json, "to").map(Hex::address).orElse(NOBODY),
          new Wei(number(json, "value")),
          input,
          output,
          number(json, "gasUsed").longValueExact(),
          Hex.field(json, "error").map(it -> UntrustedText.clean(it.asString())),
          calls,
          logs,
          calls.size() == json.path("calls").size() && logs.size() == json.path("logs").size());
    }

    private Log log(JsonNode json) {
      steps++;
      var topics = json.path("topics").valueStream().limit(4).map(Hex::hash).toList();
      var contract = Hex.address(Hex.required(json, "address"));
      return new Log(
          new ContractLog(contract, topics, data(json, "data")),
          number(json, "position").longValueExact());
    }

    private Bytes data(JsonNode json, String field) {
      var data = Hex.field(json, field).map(Hex::bytes).orElse(Bytes.EMPTY);
      bytes += data.size();
      return data;
    }

    private static BigInteger number(JsonNode json, String field) {
      return Quantity.parse(json.path(field).asString("0x0"))
          .orElseThrow(() -> new MalformedResponseException("a trace has no valid " + field));
    }
  }
}
