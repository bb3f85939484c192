package network.superblock.relayer.sponsored;

import static network.superblock.service.jsonrpc.JsonRpcMethods.parsed;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.contracts.Multicall3;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Lets the calls of a Multicall3 batch fail one by one in {@code eth_call}, as viem and wagmi
 * expect. A revert on another rollup fails a whole xT, so this class bisects the batch. Each part
 * runs behind the earlier calls that have succeeded, and so sees their state.
 */
final class MulticallReads {

  /** The most simulations of one batch. That is enough for two reverts among 100 calls. */
  private static final int MAX_RUNS = 32;

  /** The longest calldata that is bisected, in hex digits. It bounds the work of decoding. */
  private static final int MAX_DIGITS = 64 << 10;

  private final ArrayNode params;
  private final Function<ArrayNode, JsonNode> ethCall;
  private final List<Multicall3.Call> kept = new ArrayList<>();
  private final List<Multicall3.Result> results = new ArrayList<>();
  private int runs;

  private MulticallReads(ArrayNode params, Function<ArrayNode, JsonNode> ethCall) {
    this.params = params;
    this.ethCall = ethCall;
  }

  /** Returns the result of {@code eth_call}, which may be any call, with these parameters. */
  static JsonNode run(ArrayNode params, Function<ArrayNode, JsonNode> ethCall) {
    try {
      return ethCall.apply(params);
    } catch (JsonRpcException e) {
      var calls = callsIn(params.path(0));
      if (calls.stream().noneMatch(Multicall3.Call::allowsFailure)) {
        throw e;
      }
      var batch = new MulticallReads(params, ethCall);
      batch.bisect(calls, e);
      return params.stringNode(Multicall3.outputOf(batch.results).toString());
    }
  }

  private static List<Multicall3.Call> callsIn(JsonNode call) {
    var input = call.path("input").asString(call.path("data").asString(""));
    return call.path("to").asString("").equalsIgnoreCase(Multicall3.ADDRESS.toString())
            && input.length() <= MAX_DIGITS
        ? Multicall3.callsIn(parsed(() -> Bytes.fromHex(input)))
        : List.of();
  }

  /** Finds the results of calls that have failed together. */
  private void bisect(List<Multicall3.Call> calls, JsonRpcException failure) {
    if (!failure.isRevert() || runs >= MAX_RUNS) {
      throw failure;
    }
    if (calls.size() > 1) {
      append(calls.subList(0, calls.size() / 2));
      append(calls.subList(calls.size() / 2, calls.size()));
    } else if (calls.getFirst().allowsFailure()) {
      var data = Optional.ofNullable(failure.data()).map(Bytes::fromHex).orElse(Bytes.EMPTY);
      results.add(new Multicall3.Result(false, data));
    } else {
      throw failure;
    }
  }

  private void append(List<Multicall3.Call> calls) {
    var part = params.deepCopy();
    var input = Multicall3.aggregate3(Stream.concat(kept.stream(), calls.stream()).toList());
    part.get(0).asObject().put("data", input.toString()).remove("input");
    runs++;
    JsonNode output;
    try {
      output = ethCall.apply(part);
    } catch (JsonRpcException e) {
      bisect(calls, e);
      return;
    }
    Multicall3.resultsIn(Bytes.fromHex(output.asString(""))).stream()
        .skip(kept.size())
        .forEach(results::add);
    kept.addAll(calls);
  }
}
