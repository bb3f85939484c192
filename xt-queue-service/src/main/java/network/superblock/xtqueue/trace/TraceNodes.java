package network.superblock.xtqueue.trace;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtTrace;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.BlockSimulation.Dialect;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.execution.rpc.Tracers;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.clients.simulation.LegSimulator;
import network.superblock.contracts.AbiMismatchException;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.XtQueueProperties;
import network.superblock.xtqueue.trace.CallDecoder.Location;
import network.superblock.xtqueue.trace.TraceException.Kind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.JsonNode;

/**
 * Traces xTs on the nodes in the setting {@code trace-nodes}. The callers limit how many traces run
 * and for how long; cancelling one interrupts it. Traces fail with a {@link TraceException}.
 * Thread-safe.
 */
@Component
public final class TraceNodes {

  private static final Logger log = LoggerFactory.getLogger(TraceNodes.class);

  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
  private static final long MAX_RESPONSE_BYTES = 8 << 20;

  /** The most accounts whose code one trace fetches. Further ones get no name. */
  private static final int MAX_ACCOUNTS = 64;

  private static final Pattern SYMBOL = Pattern.compile("[\\w.-]{1,48}");

  /** The most gas of a transaction that {@link #CODE_CHECK} follows, which is slow. */
  private static final long MAX_STEPPED_GAS = 1_000_000;

  /**
   * A tracer that returns the address whose code size was read just before a revert. Solidity makes
   * that check instead of calling an account without code, so {@code callTracer} shows nothing.
   */
  private static final String CODE_CHECK =
      """
      {
        checked: null, stepsLeft: 0, found: null,
        step: function (log) {
          var op = log.op.toNumber();
          if (op === 0x3b) {
            this.checked = log.stack.peek(0).toString(16);
            this.stepsLeft = 16;
          } else if (this.stepsLeft-- > 0 && op === 0xfd) {
            this.found = this.checked;
          }
        },
        enter: function () { this.found = null; this.stepsLeft = 0; },
        exit: function () {},
        fault: function () {},
        result: function () { return {address: this.found}; }
      }\
      """;

  private static final Scheduler THREADS =
      Schedulers.fromExecutorService(Executors.newVirtualThreadPerTaskExecutor());

  private final Map<ChainId, JsonRpcClient> nodes = new HashMap<>();
  private final Optional<Artifacts> artifacts;
  private final RollupMailboxes mailboxes;

  TraceNodes(XtQueueProperties settings, RollupMailboxes mailboxes, CallGuardFactory guards) {
    this.artifacts = Optional.ofNullable(settings.traceArtifacts()).map(Artifacts::new);
    this.mailboxes = mailboxes;
    settings
        .traceNodes()
        .forEach((chain, url) -> {
          var guard = guards.create("trace-node-" + chain);
          nodes.put(
              new ChainId(chain), new JsonRpcClient(url, CALL_TIMEOUT, MAX_RESPONSE_BYTES, guard));
        });
  }

  /** Returns whether any rollup has a trace node. */
  public boolean isEnabled() {
    return !nodes.isEmpty();
  }

  /**
   * Traces an xT's legs in a simulation. A transaction that exceeds its leg's limits is left out.
   *
   * @param legs each leg's last simulation, with the messages that it receives
   * @param reason why the xT would not commit, or null if it would
   */
  public Mono<XtTrace> simulate(List<SimulateLegRequest> legs, @Nullable XtReason reason) {
    var chains = legs.stream().map(leg -> leg.round().chain()).toList();
    return trace(
        chains,
        recording -> {
          legs.forEach(recording::simulate);
          return recording.tree(chains.getFirst()).toTrace(true, reason);
        });
  }

  /** Traces a committed xT's transactions in their blocks. The votes have bounded their size. */
  public Mono<XtTrace> replay(XtRequest xt) {
    return trace(
        xt.chains(),
        recording -> {
          xt.transactions().forEach(recording::replay);
          return recording.tree(xt.chains().first()).toTrace(false, null);
        });
  }

  private Mono<XtTrace> trace(Collection<ChainId> chains, Function<Recording, XtTrace> work) {
    for (var chain : chains) {
      if (!nodes.containsKey(chain)) {
        return Mono.error(
            new TraceException(Kind.DISABLED, "This network does not trace rollup " + chain));
      }
    }
    return Mono.fromCallable(() -> work.apply(new Recording()))
        .onErrorMap(failure -> {
          // The failure's message may contain the node's URL, so it is only logged.
          log.info("a trace on the chains {} failed: {}", chains, Failures.describe(failure));
          return new TraceException(
              Kind.NODE_FAILED,
              "A rollup's node gave no usable trace. It may lack the block, or the trace is too large");
        })
        .subscribeOn(THREADS);
  }

  /** Collects the traces of one xT's transactions. */
  private final class Recording {

    private final CallFrame.Reader reader = new CallFrame.Reader();
    private final List<CallFrame> transactions = new ArrayList<>();
    private boolean isTruncated;

    void simulate(SimulateLegRequest leg) {
      var chain = leg.round().chain();
      var node = nodeOf(chain);
      var isAnvil = node.callUntrusted("web3_clientVersion").asString("").startsWith("anvil");
      var block =
          new BlockSimulation(
              node::callUntrusted, isAnvil ? Dialect.ANVIL : Dialect.GETH, leg.block());
      new LegSimulator(block, mailboxOf(chain), leg)
          .traced(() ->
              record(() ->
                  withCodeCheck(
                      block,
                      reader.read(chain, block.traceLast(Tracers.OUTCOME, Tracers.WITH_LOGS)))));
    }

    void replay(TransactionRequest leg) {
      for (var signed : leg.transactions()) {
        var hash = Keccak256.hash(signed).toString();
        record(() -> reader.read(leg.chain(), minedTrace(nodeOf(leg.chain()), hash)));
      }
    }

    private static JsonNode minedTrace(JsonRpcClient node, String hash) {
      try {
        var options = Tracers.options(Tracers.OUTCOME, Tracers.WITH_LOGS);
        return node.callUntrusted("debug_traceTransaction", hash, options);
      } catch (JsonRpcException _) {
        // The node may have pruned the block's state, as the devnet's anvil does.
        return ParityTraces.nested(node.callUntrusted("trace_transaction", hash));
      }
    }

    private void record(Supplier<CallFrame> transaction) {
      if (reader.isFull()) {
        isTruncated = true;
      } else {
        transactions.add(transaction.get());
      }
    }

    private CallFrame withCodeCheck(BlockSimulation block, CallFrame transaction) {
      if (!transaction.origin().isBareRevert() || transaction.gasUsed() > MAX_STEPPED_GAS) {
        return transaction;
      }
      var digits = block.traceLast(CODE_CHECK, Map.of()).path("address").asString("");
      return digits.matches("\\p{XDigit}{1,40}")
          ? transaction.withCodeCheckOf(Address.fromHex("0".repeat(40 - digits.length()) + digits))
          : transaction;
    }

    CallTree tree(ChainId first) {
      var mailbox = mailboxOf(first);
      var codes = codes();
      var symbols = new HashMap<Location, String>();
      codes.forEach((at, code) -> symbolOf(at, code).ifPresent(it -> symbols.put(at, it)));
      var built = artifacts.map(Artifacts::contracts).orElse(List.of());
      return new CallTree(
          transactions, isTruncated, mailbox, new CallDecoder(codes, symbols, mailbox, built));
    }

    /** Reads a token's symbol; empty for other contracts, and for a symbol that is not one word. */
    private Optional<String> symbolOf(Location contract, Bytes code) {
      var symbol = TokenContract.symbol();
      if (code.size() != CallDecoder.CLONE_SIZE && !code.toHex().contains(symbol.input().toHex())) {
        return Optional.empty();
      }
      var call =
          Map.of(
              "to",
              contract.address().toString(),
              "data",
              symbol.input().toString(),
              "gas",
              "0x30000");
      try {
        var returned = nodeOf(contract.chain()).callUntrusted("eth_call", call, "latest");
        return Optional.of(symbol.read(Hex.bytes(returned))).filter(SYMBOL.asMatchPredicate());
      } catch (JsonRpcException | AbiMismatchException _) {
        return Optional.empty();
      }
    }

    /** Finds the code of the called accounts, including those that the xT itself creates. */
    private Map<Location, Bytes> codes() {
      var codes = new HashMap<Location, Bytes>();
      var bytes = 0L;
      for (var call : transactions.stream().flatMap(it -> it.withInnerCalls().stream()).toList()) {
        var location = Location.of(call);
        if (call.isCreation() && !call.hasFailed()) {
          codes.put(location, call.output());
        } else if (!codes.containsKey(location)
            && codes.size() < MAX_ACCOUNTS
            && bytes < CallFrame.Reader.MAX_BYTES) {
          var code =
              Hex.bytes(
                  nodeOf(call.chain())
                      .callUntrusted("eth_getCode", call.to().toString(), "latest"));
          codes.put(location, code);
          bytes += code.size();
        }
      }
      return codes;
    }

    private JsonRpcClient nodeOf(ChainId chain) {
      return requireNonNull(nodes.get(chain));
    }

    private Address mailboxOf(ChainId chain) {
      return mailboxes.mailboxOf(chain).orElseThrow();
    }
  }
}
