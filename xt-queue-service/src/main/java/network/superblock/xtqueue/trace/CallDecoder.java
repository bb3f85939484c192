package network.superblock.xtqueue.trace;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.api.xt.XtTrace.Outcome;
import network.superblock.api.xt.XtTrace.Step;
import network.superblock.api.xt.XtTrace.TracedCall;
import network.superblock.contracts.AbiDecoder;
import network.superblock.contracts.AbiDecoder.Decoded;
import network.superblock.contracts.Revert;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.UntrustedText;

/** Names the contracts in one trace, and decodes their calls, results and events. */
final class CallDecoder {

  private static final int SELECTOR_SIZE = 4;
  private static final List<AbiDecoder> NETWORK = AbiDecoder.ofNetwork();

  /** Precompiles have no code, and addresses up to this one (EIP-7587). */
  private static final Address LAST_PRECOMPILE = Address.fromHex("%040x".formatted(0x1ff));

  /** The bytecode of a minimal proxy (ERC-1167). */
  private static final Pattern CLONE =
      Pattern.compile("0x363d3d373d3d3d363d73(.{40})5af43d82803e903d91602b57fd5bf3");

  private static final int CLONE_SIZE = 45;

  private static final String NO_CODE =
      "the address has no code; if it stands for a contract on another rollup, call the router's"
          + " createProxy first";

  /** An address on one rollup. */
  record Location(ChainId chain, Address address) {
    static Location of(CallFrame call) {
      return new Location(call.chain(), call.to());
    }
  }

  private final Map<Location, Bytes> codes;
  private final Map<Address, String> names;
  private final Map<Location, Artifacts.Contract> deployed = new HashMap<>();
  private final List<AbiDecoder> abis;

  /**
   * Creates a decoder for the developer's contracts and the network's.
   *
   * @param codes the bytecode of the called accounts; one that is missing gets no name
   * @param names the names of the network's contracts
   */
  CallDecoder(
      Map<Location, Bytes> codes, Map<Address, String> names, List<Artifacts.Contract> contracts) {
    this.codes = codes;
    this.names = names;
    this.abis =
        Stream.concat(contracts.stream().map(Artifacts.Contract::abi), NETWORK.stream()).toList();
    codes.forEach((location, code) ->
        contracts.stream()
            .filter(it -> it.isDeployedAs(code))
            .findFirst()
            .ifPresent(it -> deployed.put(location, it)));
  }

  /** Describes a call, given the steps inside it. */
  TracedCall describe(CallFrame call, List<Step> steps) {
    var contract = deployed.get(Location.of(call));
    var function = function(call);
    var outcome = outcomeOf(call);
    return new TracedCall(
        call.chain(),
        call.type(),
        call.to(),
        contract == null ? names.get(implementationOf(call)) : contract.name(),
        function.name(),
        function.arguments(),
        call.value().equals(Wei.ZERO) || call.type().equals("DELEGATECALL") ? null : call.value(),
        call.gasUsed(),
        outcome,
        switch (outcome) {
          case RETURNED -> result(call);
          case REVERTED -> error(call);
          case WAITING -> "no message came from rollup " + awaitedBy(call).orElseThrow();
          case NO_CODE -> NO_CODE;
        },
        steps);
  }

  /** Returns the called address, or the address of its implementation if it is a clone. */
  private Address implementationOf(CallFrame call) {
    var code = codes.getOrDefault(Location.of(call), Bytes.EMPTY);
    var clone = CLONE.matcher(code.size() == CLONE_SIZE ? code.toString() : "");
    return clone.matches() ? Address.fromHex(clone.group(1)) : call.to();
  }

  /** Describes a log that a call has emitted. */
  String describe(CallFrame call, ContractLog log) {
    return decode(call, abi -> abi.event(log))
        .map(Decoded::toString)
        .orElseGet(
            () -> "topics: %s, data: %s".formatted(log.topics(), UntrustedText.hex(log.data())));
  }

  Outcome outcomeOf(CallFrame call) {
    if (call.hasFailed()) {
      return awaitedBy(call).isPresent() ? Outcome.WAITING : Outcome.REVERTED;
    }
    var expectsCode =
        call.type().equals("EXTCODESIZE") || (!call.isCreation() && !call.input().isEmpty());
    var isPrecompile =
        call.to().bytes().compareTo(LAST_PRECOMPILE.bytes()) <= 0
            && !call.to().toString().matches("0x0+");
    var code = codes.get(Location.of(call));
    return expectsCode && !isPrecompile && code != null && code.isEmpty()
        ? Outcome.NO_CODE
        : Outcome.RETURNED;
  }

  private static Optional<ChainId> awaitedBy(CallFrame call) {
    return Revert.of(call.output()) instanceof Revert.MessageNotFound(var header)
        ? Optional.of(header.source())
        : Optional.empty();
  }

  private Decoded function(CallFrame call) {
    var input = call.input();
    if (call.isCreation()) {
      return new Decoded("constructor", "");
    }
    if (input.size() < SELECTOR_SIZE) {
      return new Decoded(call.type().equals("EXTCODESIZE") ? "unknown" : "fallback", hex(input));
    }
    return decode(call, abi -> abi.call(input))
        .orElseGet(() ->
            new Decoded(
                input.slice(0, SELECTOR_SIZE).toString(),
                hex(input.slice(SELECTOR_SIZE, input.size()))));
  }

  private String result(CallFrame call) {
    if (call.isCreation()) {
      return call.output().size() + " bytes of code";
    }
    return decode(call, abi -> abi.result(call.input(), call.output()).filter(it -> !it.isEmpty()))
        .orElseGet(() -> hex(call.output()));
  }

  private String error(CallFrame call) {
    if (call.output().isEmpty()) {
      return call.error().orElseThrow();
    }
    return decode(call, abi -> abi.error(call.output()))
        .map(Decoded::toString)
        .orElseGet(() -> Revert.of(call.output()).text());
  }

  /** Tries the called contract's own ABI first, because others may use the same selector. */
  private <T> Optional<T> decode(CallFrame call, Function<AbiDecoder, Optional<T>> decoding) {
    var own = Stream.ofNullable(deployed.get(Location.of(call))).map(Artifacts.Contract::abi);
    return Stream.concat(own, abis.stream())
        .flatMap(abi -> decoding.apply(abi).stream())
        .findFirst();
  }

  private static String hex(Bytes data) {
    return data.isEmpty() ? "" : UntrustedText.hex(data);
  }
}
