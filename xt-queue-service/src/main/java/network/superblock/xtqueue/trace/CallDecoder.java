package network.superblock.xtqueue.trace;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.api.xt.XtTrace.Outcome;
import network.superblock.api.xt.XtTrace.Step;
import network.superblock.api.xt.XtTrace.TracedCall;
import network.superblock.contracts.AbiDecoder;
import network.superblock.contracts.AbiDecoder.Decoded;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.ReserveContract;
import network.superblock.contracts.Revert;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.UntrustedText;
import org.jspecify.annotations.Nullable;

/** Names the contracts in one trace, and decodes their calls, results and events. */
final class CallDecoder {

  private static final int SELECTOR_SIZE = 4;
  private static final List<AbiDecoder> NETWORK = AbiDecoder.ofNetwork();

  /** Precompiles have no code, and addresses up to this one (EIP-7587). */
  private static final Address LAST_PRECOMPILE = Address.fromHex("%040x".formatted(0x1ff));

  /** The bytecode of a minimal proxy (ERC-1167). */
  private static final Pattern CLONE =
      Pattern.compile("0x363d3d373d3d3d363d73(.{40})5af43d82803e903d91602b57fd5bf3");

  static final int CLONE_SIZE = 45;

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
  private final Map<Location, String> symbols;
  private final Map<Address, String> names = new HashMap<>();

  /** The network's contracts for apps. The router's calls are left out of a trace altogether. */
  private final Set<Address> appContracts = new HashSet<>();

  private final Map<Location, Artifacts.Contract> deployed = new HashMap<>();
  private final Set<Location> reserves = new HashSet<>();
  private final List<AbiDecoder> abis;

  /**
   * Creates a decoder for the developer's contracts and the network's.
   *
   * @param codes the bytecode of the called accounts; one that is missing gets no name
   * @param symbols the symbols of the called tokens, which name those without an artifact
   */
  CallDecoder(
      Map<Location, Bytes> codes,
      Map<Location, String> symbols,
      Address mailbox,
      List<Artifacts.Contract> contracts) {
    this.codes = codes;
    this.symbols = symbols;
    names.put(Permit2.ADDRESS, "Permit2");
    for (var version : AppContracts.all(mailbox)) {
      names.put(version.orders(), "Orders");
      names.put(version.bridge(), "TokenBridge");
      names.put(version.wrapperCode(), "WrappedToken");
      names.put(version.accountCode(), "RemoteAccount");
      version.executorCode().ifPresent(code -> names.put(code, "OrderExecutor"));
    }
    appContracts.addAll(names.keySet());
    var router = CallRouterContract.address(mailbox);
    names.put(mailbox, "Mailbox");
    names.put(router, "CallRouter");
    names.put(CallRouterContract.proxyCode(router), "CallProxy");
    names.put(CallRouterContract.adapter(mailbox), "Erc7786Adapter");
    this.abis =
        Stream.concat(contracts.stream().map(Artifacts.Contract::abi), NETWORK.stream()).toList();
    codes.forEach((location, code) ->
        contracts.stream()
            .filter(it -> it.isDeployedAs(code))
            .findFirst()
            .ifPresent(it -> deployed.put(location, it)));
    codes.forEach((location, code) -> {
      if (ReserveContract.isDeployedAs(code)) {
        reserves.add(location);
      }
    });
  }

  /** Describes a call, given the steps inside it. */
  TracedCall describe(CallFrame call, List<Step> steps) {
    var function = function(call);
    var outcome = outcomeOf(call);
    return new TracedCall(
        call.chain(),
        call.type(),
        call.to(),
        nameOf(call),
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

  private @Nullable String nameOf(CallFrame call) {
    var location = Location.of(call);
    var network = reserves.contains(location) ? "Reserve" : names.get(implementationOf(call));
    var artifact = artifactOf(call).filter(_ -> network == null).map(Artifacts.Contract::name);
    return artifact.orElse(symbols.getOrDefault(location, network));
  }

  private Optional<Artifacts.Contract> artifactOf(CallFrame call) {
    return Optional.ofNullable(deployed.get(new Location(call.chain(), implementationOf(call))));
  }

  /** Returns whether the called contract is a reserve, or part of the bridge or of orders. */
  boolean callsNetwork(CallFrame call) {
    return appContracts.contains(implementationOf(call)) || reserves.contains(Location.of(call));
  }

  boolean callsClone(CallFrame call) {
    return !call.isCreation() && !implementationOf(call).equals(call.to());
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
    var own = artifactOf(call).stream().map(Artifacts.Contract::abi);
    return Stream.concat(own, abis.stream())
        .flatMap(abi -> decoding.apply(abi).stream())
        .findFirst();
  }

  private static String hex(Bytes data) {
    return data.isEmpty() ? "" : UntrustedText.hex(data);
  }
}
