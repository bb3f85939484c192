package network.superblock.clients.check;

import static java.util.Objects.requireNonNull;

import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.CallWatch;
import network.superblock.clients.execution.ExecutedTransaction;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.TracedTransaction;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.clients.execution.geth.UnsupportedFork;
import network.superblock.clients.execution.opstack.KnownForks;
import network.superblock.clients.execution.opstack.OpClient;
import network.superblock.clients.execution.opstack.OpJson;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.LegPolicy;
import tools.jackson.databind.JsonNode;

/**
 * Checks that an execution client supports every call that the network needs, using the services'
 * own code. Never changes the head or sends a transaction. The CLI also runs it, so it must not
 * load Spring classes.
 */
public final class ClientCheck {

  /**
   * The result of testing one capability of an execution client.
   *
   * @param ability what the client must do, as in "give proofs"
   * @param failure what went wrong; empty if the client can do it
   * @param remedy what an operator should do after a failure, in sentences
   */
  public record Result(String ability, Optional<String> failure, String remedy) {}

  /**
   * The number of recent blocks for which the execution client must serve state proofs. A sequencer
   * needs them to catch up after downtime.
   */
  private static final int PROOF_DEPTH = 32;

  /** How often to try building a test block, which fails if the chain's head moves meanwhile. */
  private static final int ATTEMPTS = 10;

  private static final String DEBUG =
      "Add debug to --http.api, or else use a version that the handbook lists.";
  private static final String VERSION =
      "Use a client and a fork that the handbook lists, without Subblocks or flashblocks.";
  private static final String NO_HINT = "look at --http.api";

  /** Init code for a test call, which reverts with the block's timestamp as its revert data. */
  private static final Bytes REVERTS_WITH_TIME = Bytes.fromHex("425f5260205ffd");

  private static final Address SENDER = Address.fromHex("5b".repeat(20));

  private final JsonRpcClient node;
  private final ChainId chain;
  private final EthereumRpc rpc;
  private final boolean isOpStack;

  /**
   * Reads the client's chain id, and throws if the client does not respond.
   *
   * @param node the execution client's own JSON-RPC, not a sequencer's
   */
  public ClientCheck(JsonRpcClient node) {
    this.node = node;
    this.chain = new ChainId(Hex.quantity(node.call("eth_chainId")));
    this.rpc = new EthereumRpc(node, chain, NO_HINT);
    this.isOpStack =
        !Hex.bytes(node.call("eth_getCode", Deposit.L1_BLOCK.toString(), "latest")).isEmpty();
  }

  /** Tests the execution client's features that need no Engine API. Skips the dev node anvil. */
  public List<Result> checkReads() {
    if (supports("anvil_nodeInfo")) {
      return List.of();
    }
    var client = client(node);
    var results = new ArrayList<Result>();
    if (!isOpStack && supports("eth_config")) {
      var fork = UnsupportedFork.of(node).map(UnsupportedFork::text);
      results.add(new Result("stay on supported forks", fork, UnsupportedFork.REMEDY));
    }
    var header = check("give headers of a known fork", VERSION, () -> rpc.head().gasLimit() > 0);
    if (header.failure().isPresent()) {
      results.add(header);
      return List.copyOf(results);
    }
    var head = rpc.head();
    var old = new BlockNumber(Math.max(0, head.number().value() - PROOF_DEPTH));
    Collections.addAll(
        results,
        header,
        check(
            "give raw blocks and receipts",
            DEBUG,
            () -> hasReceipts(client, client.payload(head.number()).orElseThrow())),
        check(
            "give proofs for older blocks",
            "Start op-reth with --rpc.eth-proof-window=10000, and geth with --gcmode=archive.",
            () ->
                rpc.prove(Hex.of(old.value()), SENDER, List.of(Hash32.ZERO))
                    .startsAt(Hex.hash(anyBlock(rpc, old).path("stateRoot")))),
        check("report prices and accounts", VERSION, () -> reportsPrices(client, head)),
        check(
            "simulate the next block",
            // Since the Jovian fork, op-geth cannot simulate on top of a genesis block: it needs
            // the parent's L1 attributes deposit, which genesis lacks.
            "Use a version with eth_simulateV1. A new OP chain must first have made a block.",
            () -> simulates(client, head)),
        check("trace a call", DEBUG, () -> tracesCall(client, head)),
        check(
            "run a JavaScript tracer",
            "Add debug to --http.api. op-reth needs its feature js-tracer, as in the official images.",
            () ->
                traced(simulation(client, head))
                        .watch(new CallWatch(SENDER, Bytes.fromHex("00000000"), 1, 1))
                    instanceof CallWatch.NoFailure),
        check(
            "list its mempool",
            "Add txpool to --http.api.",
            () ->
                client.mempoolNonces(SENDER).isEmpty()
                    && rpc.call("txpool_contentFrom", SENDER.toString()).has("pending")));
    if (isOpStack) {
      results.add(
          check(
              "report new mempool transactions",
              "Use its own address, not that of a proxy without filters.",
              () -> {
                var filter = rpc.callOnce("eth_newPendingTransactionFilter", true).asString();
                return rpc.callOnce("eth_uninstallFilter", filter).asBoolean();
              }));
    }
    // Check that the head's state is on disk, by looking up its state root as a database key. Only
    // geth and op-geth expose their database over RPC.
    if (supports("debug_dbAncients")) {
      results.add(
          check(
              "keep its last blocks when it is killed",
              "Start it with --state.scheme=hash --gcmode=archive. The path scheme and pruning keep recent states only in memory.",
              () -> rpc.call("debug_dbGet", head.stateRoot().toString()).isString()));
    }
    return List.copyOf(results);
  }

  /**
   * Builds a block on the client's head, and checks the calls that voting needs: execution, proofs,
   * receipts and traces. geth keeps the block on disk.
   *
   * @param engine the client's own Engine API, with its token
   */
  public List<Result> checkBuilding(JsonRpcClient engine) {
    var client = client(engine);
    var reached =
        check(
            "respond on its Engine API",
            "Check that address, and the file of its --authrpc.jwtsecret.",
            () -> genesisOf(new EthereumRpc(engine, chain, NO_HINT)).equals(genesisOf(rpc)));
    if (reached.failure().isPresent()) {
      return List.of(reached);
    }
    for (var attempt = 1; ; attempt++) {
      var head = client.head();
      var results = checkBuildingOn(client, head);
      if (results.stream().allMatch(it -> it.failure().isEmpty())
          || head.equals(client.head())
          || attempt == ATTEMPTS) {
        return Stream.concat(Stream.of(reached), results.stream()).toList();
      }
    }
  }

  /** Reads a block as raw JSON, because its header may predate the forks that we can parse. */
  private static JsonNode anyBlock(EthereumRpc client, BlockNumber number) {
    return client.call("eth_getBlockByNumber", Hex.of(number.value()), false);
  }

  private static Hash32 genesisOf(EthereumRpc client) {
    return Hex.hash(anyBlock(client, new BlockNumber(0)).path("hash"));
  }

  private List<Result> checkBuildingOn(ExecutionClient client, BlockHeader head) {
    var built = new ArrayList<Payload>();
    var builds =
        check(
            "build a block from a list",
            isOpStack
                ? "Let it sync, and add debug to --http.api. " + VERSION
                : "Start geth 1.17.10 or newer with testing in --http.api.",
            () ->
                client.build(attributesAfter(client, head), List.of())
                        instanceof BuildResult.Built(var payload)
                    && built.add(payload));
    if (built.isEmpty()) {
      return List.of(builds);
    }
    var block = built.getFirst();
    return List.of(
        builds,
        check(
            "execute that block",
            VERSION,
            () -> client.execute(block) instanceof PayloadStatus.Valid),
        check(
            "give proofs before it adopts a block",
            VERSION,
            () -> client.prove(block, SENDER, List.of(Hash32.ZERO)).isOf(block.header())),
        check("give receipts before it adopts a block", DEBUG, () -> hasReceipts(client, block)),
        check("trace a block before it adopts it", DEBUG, () -> tracesBlock(client, block)),
        check(
            "reject an invalid transaction in a list",
            VERSION,
            () -> rejectsUnfunded(client, head, block.header())));
  }

  /** Checks that a build with a payment from an account without funds blames that account. */
  private boolean rejectsUnfunded(ExecutionClient client, BlockHeader head, BlockHeader next) {
    var key = SigningKey.generate(new SecureRandom());
    var fee = new Wei(next.baseFee().add(BigInteger.ONE));
    var payment = Transaction.call(0, 21_000, fee, fee, SENDER, Bytes.EMPTY);
    var list = List.of(SignedTransaction.sign(payment, key, chain).raw());
    return client.build(attributesAfter(client, head), list) instanceof BuildResult.Refused refused
        && refused.cause() == BuildResult.Cause.UNFUNDED
        && refused.sender().equals(Optional.of(key.address()));
  }

  private BlockAttributes attributesAfter(ExecutionClient client, BlockHeader head) {
    if (!isOpStack) {
      return after(head);
    }
    var parent = client.payload(head.number()).orElseThrow().block();
    if (!parent.isOpStack()) {
      throw new WrongClientException("it has no block of op-node yet");
    }
    var unknown = KnownForks.unknownType(parent.transactions());
    if (unknown.isPresent()) {
      throw new WrongClientException("its head has " + unknown.get());
    }
    return OpJson.attributesAfter(parent);
  }

  private static BlockAttributes after(BlockHeader head) {
    return BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), SENDER);
  }

  private static boolean hasReceipts(ExecutionClient client, Payload block) {
    return OrderedRoot.of(client.receipts(block)).equals(block.header().receiptsRoot());
  }

  private boolean tracesBlock(ExecutionClient client, Payload block) {
    if (client instanceof OpClient op) {
      var _ = op.footprints(block, Set.of());
      var _ =
          rpc.traceBlock(
              "debug_traceBlock",
              block.block().encoded().toString(),
              Map.of("tracer", "noopTracer"));
    }
    return client.trace(block).size() == block.block().transactions().size();
  }

  private boolean reportsPrices(ExecutionClient client, BlockHeader head) {
    var _ = client.blockStart(head, after(head));
    var _ = client.accounts(List.of(SENDER));
    return rpc.call("eth_getHeaderByNumber", Hex.of(head.number().value())).has("hash");
  }

  private static boolean simulates(ExecutionClient client, BlockHeader head) {
    return simulation(client, head)
        .runUntraced(List.of(probe()))
        .filter(ran -> ranAfter(head, ran.getFirst()))
        .isPresent();
  }

  /**
   * Checks that the execution client can trace two calls in a row, where the second receives the
   * state changes of the first as state overrides.
   */
  private static boolean tracesCall(ExecutionClient client, BlockHeader head) {
    var block = simulation(client, head);
    var _ = traced(block);
    return ranAfter(head, traced(block)) && block.nonce(SENDER) == 2;
  }

  private static boolean ranAfter(BlockHeader head, ExecutedTransaction probe) {
    var time = AbiWord.of(after(head).timestamp().getEpochSecond());
    return probe.summary().failed() && probe.summary().output().equals(time.bytes());
  }

  private static TracedTransaction traced(BlockSimulation block) {
    return switch (block.run(probe())) {
      case BlockSimulation.Ran(var transaction) -> transaction;
      case BlockSimulation.Invalid(var reason) -> throw new WrongClientException(reason);
    };
  }

  /**
   * Creates a call that tests whether the execution client can simulate without fees or funds. The
   * call reverts with the block's timestamp.
   */
  private static BlockSimulation.Call probe() {
    return new BlockSimulation.Call(
        SENDER,
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            0,
            100_000,
            Wei.ZERO,
            Wei.ZERO,
            Optional.empty(),
            Wei.ZERO,
            REVERTS_WITH_TIME,
            List.of()));
  }

  private static BlockSimulation simulation(ExecutionClient client, BlockHeader head) {
    return client.simulation(
        new AnnouncedBlock(
            head.ref(),
            after(head).timestamp().getEpochSecond(),
            head.gasLimit(),
            head.feeRecipient(),
            head.randomness(),
            new Wei(head.baseFee()),
            L1Fees.NONE,
            SENDER,
            LegPolicy.DEFAULT,
            Duration.ZERO,
            Duration.ZERO));
  }

  private ExecutionClient client(JsonRpcClient engine) {
    return isOpStack ? new OpClient(engine, node, chain) : new GethClient(engine, node, chain);
  }

  private boolean supports(String method) {
    try {
      return !node.call(method).isNull();
    } catch (JsonRpcException _) {
      return false;
    }
  }

  /** Tests one capability of the execution client. Any exception counts as a failed test. */
  private static Result check(String ability, String remedy, BooleanSupplier isRight) {
    try {
      return new Result(
          ability,
          isRight.getAsBoolean() ? Optional.empty() : Optional.of("its response is wrong"),
          remedy);
    } catch (UncheckedIOException e) {
      return new Result(
          ability, Optional.of(String.valueOf(requireNonNull(e.getCause()).getMessage())), remedy);
    } catch (RuntimeException e) {
      return new Result(ability, Optional.of(String.valueOf(e.getMessage())), remedy);
    }
  }
}
