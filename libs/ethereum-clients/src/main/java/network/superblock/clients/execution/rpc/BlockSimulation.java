package network.superblock.clients.execution.rpc;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.CallWatch;
import network.superblock.clients.execution.ExecutedTransaction;
import network.superblock.clients.execution.TracedTransaction;
import network.superblock.contracts.AssetTransfer;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.ResponseTooLargeException;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.protocol.planning.AnnouncedBlock;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates transactions as if they were in the next block. They need no signature, and the
 * execution client stores nothing. A new head does not affect a running simulation. Deposits are
 * left out, so that they cannot make it fail. Confined to one thread.
 */
public final class BlockSimulation {

  private static final int NO_SUCH_METHOD = -32601;
  private static final BigInteger AMPLE_FUNDS = BigInteger.TWO.pow(120);
  private static final String CHANGES = "prestateTracer";
  private static final Map<String, Object> AS_DIFFERENCE = Map.of("diffMode", true);

  private static final Pattern INVALID =
      Pattern.compile("(?i)^tracing failed|intrinsic gas|insufficient funds|initcode size");

  /** Precompiles have addresses from 1 to 0x1ff (EIP-7587). */
  private static final Pattern PRECOMPILE = Pattern.compile("0x0{37}(?!000)[01]..");

  /** A JavaScript version of {@code 4byteTracer}, which anvil's {@code debug_traceCall} lacks. */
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

  /** Makes a JSON-RPC call to the execution client. */
  public interface Rpc {
    JsonNode call(String method, Object... parameters);
  }

  /** The kind of execution client, which determines the available tracers. */
  public enum Dialect {
    /** The clients that offer geth's tracers: geth, op-geth and op-reth. */
    GETH,
    ANVIL;

    /** Returns the tracer that counts a transaction's calls by selector and calldata size. */
    public String selectorsTracer() {
      return this == GETH ? Tracers.SELECTORS : SELECTORS_SCRIPT;
    }
  }

  /** An unsigned transaction to simulate. It runs with its sender's next nonce. */
  public record Call(Address sender, Transaction body) {}

  /** The outcome of simulating one transaction. */
  public sealed interface Outcome {}

  /** The simulated transaction was valid and was executed, although it may have reverted. */
  public record Ran(TracedTransaction transaction) implements Outcome {}

  /** The transaction cannot be included in a block. {@code reason} is the client's error. */
  public record Invalid(String reason) implements Outcome {}

  private final Rpc rpc;
  private final Dialect dialect;

  private final String parent;
  private final Map<String, String> block;
  private final ObjectNode state = JsonMapper.shared().createObjectNode();
  private @Nullable Step last;

  public BlockSimulation(Rpc rpc, Dialect dialect, AnnouncedBlock next) {
    this.rpc = rpc;
    this.dialect = dialect;
    this.parent = next.parent().hash().toString();
    this.block =
        Map.of(
            "number", Hex.of(next.number().value()),
            "time", Hex.of(next.timestamp()),
            "feeRecipient", next.feeRecipient().toString(),
            "prevRandao", next.randomness().toString(),
            "baseFeePerGas", Hex.of(next.baseFee().amount()));
    // Give the coordinator account ample funds in the simulation, so that a user's leg does not
    // fail just because the rollup's operator has let that balance run low.
    state.withObjectProperty(next.coordinator().toString()).put("balance", Hex.of(AMPLE_FUNDS));
  }

  /** Returns an account's nonce after the transactions simulated so far. */
  public long nonce(Address account) {
    return current(account, "nonce", "eth_getTransactionCount").longValue();
  }

  /** Returns an account's balance in wei after the transactions simulated so far. */
  public BigInteger balance(Address account) {
    return current(account, "balance", "eth_getBalance");
  }

  /** Returns an account's code in the parent block. */
  public Bytes code(Address account) {
    return Hex.bytes(rpc.call("eth_getCode", account.toString(), Map.of("blockHash", parent)));
  }

  /** Gives an account other code for the transactions that follow. */
  public void setCode(Address account, Bytes code) {
    state.withObjectProperty(account.toString()).put("code", code.toString());
  }

  private BigInteger current(Address account, String field, String method) {
    return Hex.integer(
        Hex.field(state.path(account.toString()), field)
            .orElseGet(() -> rpc.call(method, account.toString(), Map.of("blockHash", parent))));
  }

  /**
   * Simulates calls with one {@code eth_simulateV1} request. They see the state left by this
   * simulation's earlier transactions, but their own changes are not kept.
   *
   * @return the calls' results, which say nothing about inner calls; empty if the response is too
   *     large or the client rejects the request, for example because a transaction is invalid
   * @throws JsonRpcException if the client lacks the method, the parent block or its state
   */
  public Optional<List<ExecutedTransaction>> runUntraced(List<Call> calls) {
    return runUntraced(calls, Map.of());
  }

  /** Simulates calls as {@link #runUntraced(List)} does, with other code in some accounts. */
  public Optional<List<ExecutedTransaction>> runUntraced(
      List<Call> calls, Map<Address, Bytes> code) {
    var all = new ArrayList<Map<String, Object>>();
    for (var call : calls) {
      all.add(Tracers.call(call.sender(), call.body()));
      all.getLast().remove("nonce");
    }
    try {
      var results = simulate(all, withCode(state, code));
      return Optional.of(results.valueStream().map(BlockSimulation::untraced).toList())
          .filter(each -> each.size() == calls.size());
    } catch (ResponseTooLargeException _) {
      return Optional.empty();
    } catch (JsonRpcException e) {
      if (e.code() == NO_SUCH_METHOD) {
        throw e;
      }
      // Find out whether the simulation failed because the client lacks the parent block's state.
      // Error texts differ between clients, so query a balance there, which throws if the state is
      // missing.
      rpc.call("eth_getBalance", calls.getFirst().sender().toString(), Map.of("blockHash", parent));
      return Optional.empty();
    }
  }

  private static ObjectNode withCode(ObjectNode overrides, Map<Address, Bytes> code) {
    var all = overrides.deepCopy();
    code.forEach(
        (account, it) -> all.withObjectProperty(account.toString()).put("code", it.toString()));
    return all;
  }

  private JsonNode simulate(List<Map<String, Object>> calls, ObjectNode before) {
    var only = Map.of("blockOverrides", block, "stateOverrides", before, "calls", calls);
    var request = Map.of("blockStateCalls", List.of(only), "traceTransfers", true);
    var blocks = rpc.call("eth_simulateV1", request, parent);
    return Hex.required(blocks.path(0), "calls");
  }

  /**
   * Reads one call's result of {@code eth_simulateV1}. Geth puts revert data into the error. Anvil
   * and reth put it into {@code returnData}.
   */
  private static ExecutedTransaction untraced(JsonNode result) {
    var error = result.path("error");
    var output = Hex.field(error, "data").orElseGet(() -> Hex.required(result, "returnData"));
    var hasFailed = Hex.quantity(Hex.required(result, "status")) != 1;
    return new Untraced(
        new CallSummary(
            hasFailed ? Optional.of(error.path("message").asString("")) : Optional.empty(),
            Hex.bytes(output),
            Hex.quantity(Hex.required(result, "gasUsed")),
            Map.of(),
            0),
        result.path("logs").valueStream().map(BlockJson::log).toList());
  }

  private record Untraced(CallSummary summary, List<ContractLog> logsAndEtherTransfers)
      implements ExecutedTransaction {

    @Override
    public List<ContractLog> logs() {
      return withoutEtherTransfers(logsAndEtherTransfers);
    }
  }

  private static List<ContractLog> withoutEtherTransfers(List<ContractLog> logs) {
    return logs.stream().filter(log -> !log.contract().equals(AssetTransfer.ETHER)).toList();
  }

  /**
   * Simulates a transaction with {@code debug_traceCall}, on the state left by this simulation's
   * earlier transactions. The transaction counts as failed if the calldata of its inner calls
   * exceeds {@link Tracers#MAX_INPUT_BYTES}.
   */
  public Outcome run(Call call) {
    var json = Tracers.call(call.sender(), call.body());
    json.put("nonce", Hex.of(nonce(call.sender())));
    var step = new Step(json, state.deepCopy());
    last = step;
    try {
      var selectors = step.trace(dialect.selectorsTracer(), Map.of());
      if (Tracers.inputBytes(selectors) > Tracers.MAX_INPUT_BYTES) {
        return new Ran(new Traced(step, Tracers.summaryWithoutOutcome(selectors)));
      }
      var results = dialect == Dialect.GETH ? step.traceTogether() : step.traceOneByOne();
      apply(Hex.required(results, CHANGES));
      return new Ran(
          new Traced(step, Tracers.summary(Hex.required(results, Tracers.OUTCOME), selectors)));
    } catch (JsonRpcException e) {
      if (INVALID.matcher(e.nodeMessage()).find()) {
        return new Invalid(e.nodeMessage().replace("tracing failed: ", ""));
      }
      throw e;
    }
  }

  /**
   * Repeats the last {@link #run} with another tracer, and returns the tracer's result. The caller
   * must first check from that run's summary that the transaction is small enough for the tracer.
   */
  public JsonNode traceLast(String tracer, Map<String, ?> configuration) {
    return requireNonNull(last, "no transaction has run").trace(tracer, configuration);
  }

  /**
   * Repeats the last {@link #run} with other code in some accounts, and returns its gas used.
   *
   * @param variant the same call, possibly with another gas limit and other fees
   */
  public long gasOfLastWith(Call variant, Map<Address, Bytes> code) {
    var step = requireNonNull(last, "no transaction has run");
    var json = Tracers.call(variant.sender(), variant.body());
    json.put("nonce", requireNonNull(step.call.get("nonce")));
    var outcome =
        new Step(json, withCode(step.before, code)).trace(Tracers.OUTCOME, Tracers.ONLY_TOP_CALL);
    return Hex.quantity(Hex.required(outcome, "gasUsed"));
  }

  private void apply(JsonNode changes) {
    // A storage slot that became zero appears only in the "pre" half of the tracer's state diff.
    for (var account : changes.path("pre").properties()) {
      for (var slot : account.getValue().path("storage").propertyNames()) {
        storageOf(account.getKey()).put(slot, Hash32.ZERO.toString());
      }
    }
    for (var account : changes.path("post").properties()) {
      // Do not turn precompile accounts into state overrides. Geth's state diff lists those that
      // were called, and overriding one would disable it for later transactions.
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

  private record Traced(Step step, CallSummary summary) implements TracedTransaction {

    @Override
    public List<ContractLog> logs() {
      return withoutEtherTransfers(step.logs());
    }

    @Override
    public List<ContractLog> logsAndEtherTransfers() {
      return step.logs();
    }

    @Override
    public CallWatch.Result watch(CallWatch watch) {
      return Tracers.watched(() -> step.trace(Tracers.script(watch), Map.of()));
    }
  }

  /** A simulated transaction and the state overrides that it ran on, so it can be traced again. */
  private final class Step {

    private final Map<String, Object> call;
    private final ObjectNode before;
    private @Nullable List<ContractLog> logs;

    Step(Map<String, Object> call, ObjectNode before) {
      this.call = call;
      this.before = before;
    }

    JsonNode traceTogether() {
      return trace(
          "muxTracer", Map.of(Tracers.OUTCOME, Tracers.ONLY_TOP_CALL, CHANGES, AS_DIFFERENCE));
    }

    JsonNode traceOneByOne() {
      var results = JsonMapper.shared().createObjectNode();
      results.set(Tracers.OUTCOME, trace(Tracers.OUTCOME, Tracers.ONLY_TOP_CALL));
      return results.set(CHANGES, trace(CHANGES, AS_DIFFERENCE));
    }

    JsonNode trace(String tracer, Map<String, ?> configuration) {
      var options = new HashMap<>(Tracers.options(tracer, configuration));
      options.put("stateOverrides", before);
      options.put("blockOverrides", block);
      return rpc.call("debug_traceCall", call, parent, options);
    }

    List<ContractLog> logs() {
      if (logs == null) {
        // Anvil's eth_simulateV1 cannot create a contract.
        logs =
            dialect == Dialect.ANVIL
                ? tracedLogs()
                : untraced(simulate(List.of(call), before).path(0)).logsAndEtherTransfers();
      }
      return logs;
    }

    private List<ContractLog> tracedLogs() {
      var top = trace(Tracers.OUTCOME, Tracers.WITH_LOGS);
      return Stream.concat(Tracers.logsOf(top).stream(), Tracers.etherTransfersOf(top)).toList();
    }
  }
}
