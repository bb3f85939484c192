package network.superblock.clients.execution.geth;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.superblock.clients.execution.AccountProof;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.BuildResult.Built;
import network.superblock.clients.execution.BuildResult.Refused;
import network.superblock.clients.execution.BuildResult.StaleParent;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.DaLimit;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.MempoolSection;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.PayloadStatus.Invalid;
import network.superblock.clients.execution.PayloadStatus.Syncing;
import network.superblock.clients.execution.PayloadStatus.Valid;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.clients.execution.engine.EngineApi;
import network.superblock.clients.execution.engine.ExecutionPayloadV3;
import network.superblock.clients.execution.engine.ForkchoiceStateV1;
import network.superblock.clients.execution.engine.PayloadAttributesV3;
import network.superblock.clients.execution.engine.PayloadStatusV1;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.execution.rpc.StateAccesses;
import network.superblock.clients.execution.rpc.Tracers;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.service.lifecycle.UnavailableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Drives geth, or a client with the same API. It can also import OP Stack blocks, so op-reth and
 * op-geth can be used to verify blocks.
 */
public final class GethClient implements ExecutionClient {

  private static final Logger log = LoggerFactory.getLogger(GethClient.class);

  /** The deepest reorg that geth allows in one call ({@code EngineMaxReorgDepth}). */
  private static final int MAX_REORG_DEPTH = 32;

  /** The Engine API's error code for a reorg that is too deep. */
  private static final int TOO_DEEP = -38006;

  private static final String START_HINT =
      "start geth 1.17.10 or newer with --http.api eth,debug,txpool,testing";

  private final EthereumRpc engine;
  private final EthereumRpc rpc;
  private final EngineApi engineApi;
  private final EngineApi testingApi;

  /** The last block that the client validated, which can become the head without re-execution. */
  private volatile Hash32 executed = Hash32.ZERO;

  /** The last candidate block, cached to avoid building the same block again after the vote. */
  private volatile @Nullable CachedBuild lastTrial;

  private record CachedBuild(BlockAttributes attributes, List<Bytes> transactions, Built built) {}

  /**
   * Creates a geth adapter from geth's Engine API and JSON-RPC endpoints.
   *
   * @param engine the Engine API, with an {@link EngineToken}; enough for re-executing blocks
   * @param rpc the endpoint with {@code --http.api eth,debug,txpool,testing}
   */
  public GethClient(JsonRpcClient engine, JsonRpcClient rpc, ChainId chain) {
    this(engine, rpc, chain, START_HINT);
  }

  /** Creates a geth adapter whose errors include {@code startHint}: how to start the node. */
  public GethClient(JsonRpcClient engine, JsonRpcClient rpc, ChainId chain, String startHint) {
    this.engine = new EthereumRpc(engine, chain, startHint);
    this.rpc = new EthereumRpc(rpc, chain, startHint);
    this.engineApi = new EngineApi(this.engine);
    this.testingApi = new EngineApi(this.rpc);
  }

  @Override
  public BlockHeader head() {
    rpc.requireChain();
    return engine.head();
  }

  @Override
  public Optional<BlockHeader> block(BlockNumber number) {
    return engine.header(number);
  }

  @Override
  public Optional<Payload> payload(BlockNumber number) {
    return rpc.header(number).map(header -> new Payload(body(header.hash()), requests(header)));
  }

  @Override
  public List<Bytes> transactionsOf(Hash32 replaced) {
    return rpc.call("eth_getBlockTransactionCountByHash", replaced.toString()).isNull()
        ? List.of()
        : body(replaced).transactions();
  }

  /** Fetches a block as RLP. One call per transaction could exceed geth's batch limit of 1,000. */
  private EthereumBlock body(Hash32 block) {
    try {
      return EthereumBlock.decode(Hex.bytes(rpc.call("debug_getRawBlock", block.toString())));
    } catch (MalformedRlpException e) {
      throw new UnavailableException("block %s cannot be read".formatted(block), e);
    }
  }

  /**
   * Reconstructs a stored block's EIP-7685 requests, of which geth keeps only the hash. On failure,
   * logs an error and returns an empty list, so that the rollup keeps running.
   */
  private List<Bytes> requests(BlockHeader header) {
    var why = "they are of an unknown kind";
    try {
      var found = new StoredRequests(rpc).of(header);
      if (found.isPresent()) {
        return found.get();
      }
    } catch (JsonRpcException e) {
      why = e.nodeMessage() + "; does geth run with --gcmode archive?";
    }
    log.error("the requests of block {} are lost: {}", header.number(), why);
    return List.of();
  }

  @Override
  public BuildResult build(BlockAttributes attributes, List<Bytes> transactions) {
    var result = buildOf(attributes, transactions);
    if (result instanceof Built built) {
      lastTrial = new CachedBuild(attributes, transactions, built);
    }
    return result;
  }

  /**
   * Builds a block of the top, followed by filtered mempool transactions. Geth builds either from a
   * list or from its mempool, so we first build from the mempool to learn which transactions it
   * picks.
   */
  @Override
  public BuildResult build(
      BlockAttributes attributes, List<Bytes> top, Predicate<PoolTransaction> admitted) {
    var alone = buildOf(attributes, null);
    if (!(alone instanceof Built own)) {
      return alone;
    }
    return filler(attributes, top).fromMempool(own, own.payload().block().transactions(), admitted);
  }

  @Override
  public BuildResult buildInTime(
      BlockAttributes attributes, List<Bytes> top, List<Bytes> pool, Duration timeout) {
    return filler(attributes, top).fromList(pool);
  }

  private PoolFiller filler(BlockAttributes attributes, List<Bytes> top) {
    return new PoolFiller(
        rpc,
        top,
        DaLimit.NONE,
        transactions -> lastTrialOrNew(attributes, transactions),
        (topOnly, senders) ->
            execute(topOnly) instanceof PayloadStatus.Valid
                ? onceWritten(topOnly, () -> SenderFilter.spenders(rpc, senders, topOnly.header()))
                : Set.of());
  }

  private BuildResult lastTrialOrNew(BlockAttributes attributes, List<Bytes> transactions) {
    return lastTrial instanceof CachedBuild(var planned, var listed, var built)
            && planned.equals(attributes)
            && listed.equals(transactions)
        ? built
        : buildOf(attributes, transactions);
  }

  private BuildResult buildOf(BlockAttributes attributes, @Nullable List<Bytes> transactions) {
    var wanted = PayloadAttributesV3.of(attributes);
    try {
      var built =
          testingApi.buildBlockV1(
              attributes.parent().hash(), wanted, Optional.ofNullable(transactions), Bytes.EMPTY);
      return built
          .executionPayload()
          .toPayload(wanted.parentBeaconBlockRoot(), built.executionRequests().orElse(List.of()))
          .map(Built::new)
          .orElseThrow(() ->
              new UnavailableException(
                  "the execution client built a block that does not hash to its hash: is its chain on the"
                      + " Prague or Osaka fork?"));
    } catch (JsonRpcException e) {
      var reason = e.nodeMessage();
      return reason.contains("not current head")
          ? new StaleParent()
          : Refused.fromGethError(reason);
    }
  }

  @Override
  public PayloadStatus execute(Payload payload) {
    var status =
        status(
            engineApi.newPayloadV4(
                ExecutionPayloadV3.of(payload.block()),
                List.of(),
                payload.header().parentBeaconBlockRoot(),
                payload.requests()));
    if (status instanceof Valid) {
      executed = payload.hash();
    }
    return status;
  }

  @Override
  public List<Bytes> receipts(Payload executed) {
    return onceWritten(
        executed,
        () -> {
          var receipts = rpc.receipts(executed.hash().toString());
          if (receipts.size() != executed.block().transactions().size()) {
            throw JsonRpcException.refused("no receipts for block " + executed.header().ref());
          }
          return receipts;
        });
  }

  @Override
  public AccountProof prove(Payload executed, Address account, List<Hash32> slots) {
    return onceWritten(executed, () -> rpc.prove(executed.hash(), account, slots));
  }

  /**
   * Reads from an executed block. geth reports a block as valid before it has written it, and a
   * repeated {@code newPayload} waits for that write.
   */
  private <T> T onceWritten(Payload executed, Supplier<T> read) {
    try {
      return read.get();
    } catch (JsonRpcException _) {
      var _ = execute(executed);
      return read.get();
    }
  }

  @Override
  public List<CallSummary> trace(Payload built) {
    var block = built.block().encoded().toString();
    return rpc.traceBlock("debug_traceBlock", block, Tracers.SUMMARY).stream()
        .map(Tracers::summary)
        .toList();
  }

  /** Traces the block by its hash, because geth limits the size of a request. */
  @Override
  public List<Footprint> footprints(Payload built, Set<Address> ignored) {
    if (!built.hash().equals(executed) && !(execute(built) instanceof Valid)) {
      throw new UnavailableException("the client cannot execute block " + built.header().ref());
    }
    return StateAccesses.footprints(
        built.block(),
        ignored,
        options ->
            onceWritten(
                built,
                () -> rpc.traceBlock("debug_traceBlockByHash", built.hash().toString(), options)));
  }

  @Override
  public BlockSimulation simulation(AnnouncedBlock block) {
    return new BlockSimulation(rpc::callUntrusted, BlockSimulation.Dialect.GETH, block);
  }

  @Override
  public PayloadStatus adopt(Payload payload) {
    var hash = payload.hash();
    // Do not re-execute a block that is already canonical. Execution needs the block's EIP-7685
    // requests, and a block that was fetched from geth may lack them.
    if (!hash.equals(executed) && !isAdopted(payload.header())) {
      var status = execute(payload);
      if (!(status instanceof Valid)) {
        return status;
      }
    }
    // Clear the cached hash of the last executed block, so that a retry executes the block again.
    // The execution client may have lost it in a restart.
    executed = Hash32.ZERO;
    // Read the head back: some clients return VALID for a fork choice without applying it.
    if (updateForkChoice(hash) && isHead(hash)) {
      return new Valid();
    }
    // op-geth and op-reth refuse to move their head back to an older canonical block. Treat that
    // block as adopted anyway, because they can still execute new children of it.
    if (payload.block().isOpStack() && isAdopted(payload.header())) {
      return new Valid();
    }
    prepareRewind(payload.header().number());
    return updateForkChoice(hash) && isHead(hash)
        ? new Valid()
        : new Syncing("the execution client stays on its head instead of adopting " + hash);
  }

  /**
   * Moves geth's head back in several steps, because geth limits the depth of a single reorg.
   * Begins by confirming the current head, since a freshly restarted geth would otherwise ignore
   * the steps.
   */
  private void prepareRewind(BlockNumber number) {
    var head = engine.head();
    updateForkChoice(head.hash());
    for (var next = head.number().value() - MAX_REORG_DEPTH;
        next > number.value();
        next -= MAX_REORG_DEPTH) {
      updateForkChoice(engine.header(new BlockNumber(next)).orElseThrow().hash());
    }
  }

  private boolean isAdopted(BlockHeader header) {
    return engine.header(header.number()).filter(header::equals).isPresent();
  }

  private boolean isHead(Hash32 block) {
    return engine.head().hash().equals(block);
  }

  /** Sends a fork choice update. Returns false if the client rejects it. */
  private boolean updateForkChoice(Hash32 head) {
    try {
      var response = engineApi.forkchoiceUpdatedV3(ForkchoiceStateV1.of(head), Optional.empty());
      return status(response.payloadStatus()) instanceof Valid;
    } catch (JsonRpcException e) {
      if (e.code() == TOO_DEEP) {
        return false;
      }
      throw e;
    }
  }

  private static PayloadStatus status(PayloadStatusV1 response) {
    var status = response.status();
    var reason = response.validationError().orElse("no reason");
    return switch (status) {
      case VALID -> new Valid();
      case SYNCING, ACCEPTED ->
          new Syncing(
              ("the execution client returns %s: it lacks the block's parent or its state;"
                      + " adopt the blocks before it first")
                  .formatted(status));
      case INVALID -> new Invalid(reason);
      case INVALID_BLOCK_HASH -> new Invalid(status + ": " + reason);
    };
  }

  @Override
  public JsonNode read(String method, Object... parameters) {
    return rpc.forward(method, parameters);
  }

  @Override
  public AccountStates accounts(List<Address> accounts) {
    return rpc.accounts(accounts);
  }

  @Override
  public AccountStates.State sender(Address account) {
    return rpc.sender(account);
  }

  @Override
  public List<Long> mempoolNonces(Address sender) {
    return MempoolSender.noncesIn(rpc.forward(MempoolSender.LISTING), sender);
  }

  @Override
  public void submit(Bytes transaction) {
    MempoolSection.requireNoBlobs(transaction);
    rpc.forward("eth_sendRawTransaction", transaction.toString());
  }
}
