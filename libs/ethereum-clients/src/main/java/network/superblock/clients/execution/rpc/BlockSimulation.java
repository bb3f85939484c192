package network.superblock.clients.execution.rpc;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.clients.execution.BlockStart;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.CallWatch;
import network.superblock.clients.execution.TracedTransaction;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs transactions one after the other as if they were in the next block. Each is a {@code
 * debug_traceCall} that gets the changes of the earlier ones as state overrides. So it needs no
 * signature, the client stores nothing, and a new head does not disturb it. Confined to one thread.
 */
public final class BlockSimulation {

  private static final String CHANGES = "prestateTracer";
  private static final Map<String, Object> AS_DIFFERENCE = Map.of("diffMode", true);

  /** Geth begins the error for an invalid transaction with the first words. Anvil has no prefix. */
  private static final Pattern INVALID =
      Pattern.compile("(?i)^tracing failed|intrinsic gas|insufficient funds|initcode size");

  /** Precompiles have addresses from 1 to 0x1ff (EIP-7587). */
  private static final Pattern PRECOMPILE = Pattern.compile("0x0{37}(?!000)[01]..");

  /** Anvil's {@code debug_traceCall} lacks {@code 4byteTracer}, so this does the same. */
  private static final String SELECTORS_SCRIPT =
      """
      {
        counts: {},
        count: function (input) {
          if (input.length >= 4) {
            var key = toHex(input.slice(0, 4)) + "-" + (input.length - 4);
            this.counts[key] = (this.counts[key] || 0) + 1;
          }
        },
        enter: function (frame) { this.count(frame.getInput()); },
        exit: function () {},
        fault: function () {},
        result: function (top) { this.count(top.input); return this.counts; }
      }\
      """;

  /** Calls a method of the client. */
  public interface Rpc {
    JsonNode call(String method, Object... parameters);
  }

  /** The clients differ in the tracers that they offer. */
  public enum Dialect {
    GETH,
    ANVIL
  }

  /** The outcome of {@link #run}. */
  public sealed interface Outcome {}

  /** The transaction ran. It may have reverted. */
  public record Ran(TracedTransaction transaction) implements Outcome {}

  /** No block could hold the transaction, for the client's {@code reason}. */
  public record Invalid(String reason) implements Outcome {}

  private final Rpc rpc;
  private final Dialect dialect;
  private final BlockStart start;
  private final String parent;
  private final Map<String, String> block;
  private final ObjectNode state = JsonMapper.shared().createObjectNode();

  public BlockSimulation(
      Rpc rpc, Dialect dialect, BlockHeader parent, BlockAttributes attributes, BlockStart start) {
    this.start = start;
    this.rpc = rpc;
    this.dialect = dialect;
    this.parent = parent.hash().toString();
    this.block =
        Map.of(
            "number", Hex.of(attributes.number().value()),
            "time", Hex.of(attributes.timestamp().getEpochSecond()),
            "feeRecipient", attributes.feeRecipient().toString(),
            "prevRandao", attributes.randomness().toString(),
            "baseFeePerGas", Hex.of(start.baseFee().amount()));
  }

  /** Returns the prices of the simulated block. */
  public BlockStart start() {
    return start;
  }

  /** Returns an account's nonce after the transactions so far. */
  public long nonce(Address account) {
    return current(account, "nonce", "eth_getTransactionCount").longValue();
  }

  /** Returns an account's balance in wei after the transactions so far. */
  public BigInteger balance(Address account) {
    return current(account, "balance", "eth_getBalance");
  }

  private BigInteger current(Address account, String field, String method) {
    return Hex.integer(
        Hex.field(state.path(account.toString()), field)
            .orElseGet(() -> rpc.call(method, account.toString(), Map.of("blockHash", parent))));
  }

  /** Runs the next transaction. The client does not check its nonce. */
  public Outcome run(Address sender, Transaction body) {
    var step = new Step(Tracers.call(sender, body), state.deepCopy());
    JsonNode results;
    try {
      results = dialect == Dialect.GETH ? step.traceTogether() : step.traceOneByOne();
    } catch (JsonRpcException e) {
      if (INVALID.matcher(e.nodeMessage()).find()) {
        return new Invalid(e.nodeMessage().replace("tracing failed: ", ""));
      }
      throw e;
    }
    apply(Hex.required(results, CHANGES));
    return new Ran(new Traced(step, Tracers.summary(results)));
  }

  private void apply(JsonNode changes) {
    // A slot that became zero appears only in the state before.
    for (var account : changes.path("pre").properties()) {
      for (var slot : account.getValue().path("storage").propertyNames()) {
        storageOf(account.getKey()).put(slot, Hash32.ZERO.toString());
      }
    }
    for (var account : changes.path("post").properties()) {
      // Geth lists a precompile that was only called, and turns it off if it gets an override.
      if (PRECOMPILE.matcher(account.getKey()).matches()) {
        continue;
      }
      var after = account.getValue();
      var override = state.withObjectProperty(account.getKey());
      Hex.field(after, "balance").ifPresent(balance -> override.set("balance", balance));
      Hex.field(after, "code").ifPresent(code -> override.set("code", code));
      Hex.field(after, "nonce").ifPresent(nonce -> override.put("nonce", Hex.of(nonce.asLong())));
      for (var slot : after.path("storage").properties()) {
        storageOf(account.getKey()).set(slot.getKey(), slot.getValue());
      }
    }
  }

  private ObjectNode storageOf(String account) {
    return state.withObjectProperty(account).withObjectProperty("stateDiff");
  }

  /** Lists the logs of a call and its inner calls. Those of one mailbox keep their order. */
  private static Stream<ContractLog> logsOf(JsonNode call) {
    return call.has("error")
        ? Stream.empty()
        : Stream.concat(
            call.path("logs").valueStream().map(BlockJson::log),
            call.path("calls").valueStream().flatMap(BlockSimulation::logsOf));
  }

  private record Traced(Step step, CallSummary summary) implements TracedTransaction {

    @Override
    public List<ContractLog> logs() {
      return step.logs();
    }

    @Override
    public CallWatch.Result watch(CallWatch watch) {
      return Tracers.watched(() -> step.trace(Tracers.script(watch), Map.of()));
    }
  }

  /** One transaction with the state before it. */
  private final class Step {

    private final Map<String, Object> call;
    private final ObjectNode before;

    Step(Map<String, Object> call, ObjectNode before) {
      this.call = call;
      this.before = before;
    }

    JsonNode traceTogether() {
      return trace(
          "muxTracer",
          Map.of(
              Tracers.OUTCOME,
              Tracers.ONLY_TOP_CALL,
              Tracers.SELECTORS,
              Map.of(),
              CHANGES,
              AS_DIFFERENCE));
    }

    JsonNode traceOneByOne() {
      var results = JsonMapper.shared().createObjectNode();
      results.set(Tracers.OUTCOME, trace(Tracers.OUTCOME, Tracers.ONLY_TOP_CALL));
      results.set(Tracers.SELECTORS, trace(SELECTORS_SCRIPT, Map.of()));
      return results.set(CHANGES, trace(CHANGES, AS_DIFFERENCE));
    }

    JsonNode trace(String tracer, Map<String, ?> configuration) {
      var options = new HashMap<>(Tracers.options(tracer, configuration));
      options.put("stateOverrides", before);
      options.put("blockOverrides", block);
      return rpc.call("debug_traceCall", call, parent, options);
    }

    List<ContractLog> logs() {
      // Anvil's eth_simulateV1 cannot create a contract.
      if (dialect == Dialect.ANVIL) {
        return logsOf(trace(Tracers.OUTCOME, Map.of("withLog", true))).toList();
      }
      var only = Map.of("blockOverrides", block, "stateOverrides", before, "calls", List.of(call));
      var blocks = rpc.call("eth_simulateV1", Map.of("blockStateCalls", List.of(only)), parent);
      return Hex.required(blocks.at("/0/calls/0"), "logs")
          .valueStream()
          .map(BlockJson::log)
          .toList();
    }
  }
}
