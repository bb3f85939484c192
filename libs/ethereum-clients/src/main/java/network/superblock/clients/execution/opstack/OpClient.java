package network.superblock.clients.execution.opstack;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.clients.execution.AccountProof;
import network.superblock.clients.execution.BlockStart;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.BuildResult.Built;
import network.superblock.clients.execution.BuildResult.Refused;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.OffenderSearch;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.clients.execution.geth.PoolFiller;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.execution.rpc.StateAccesses;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionSender;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.jsonrpc.JsonRpcClient.Call;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.service.lifecycle.UnavailableException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Builds a sequencer's blocks on op-reth or op-geth. Every block begins with the deposits from
 * op-node's payload attributes. Payloads, receipts and traces include those deposits. Thread-safe.
 *
 * <p>Starting a build sets the client's head to the block's parent, which could undo a newer fork
 * choice by op-node. The caller must supply an Engine API connection that rejects such stale
 * updates.
 */
public final class OpClient implements ExecutionClient {

  private static final String START_HINT =
      "start op-reth or op-geth with --http.api eth,debug,txpool";

  /** The prefix of op-geth's error for an invalid transaction in the payload attributes. */
  private static final String REFUSAL = "failed to force-include tx";

  /**
   * The Engine API's code for invalid payload attributes. op-reth also responds with it, and with
   * no reason, if a listed transaction is invalid or does not fit.
   */
  private static final int INVALID_ATTRIBUTES = -38003;

  private static final Refused FULL =
      new Refused(
          BuildResult.Cause.BLOCK_FULL,
          Optional.empty(),
          "the transactions exceed the block's gas or DA footprint");

  /**
   * The block tag under which op-reth serves the newest child of its head. op-reth offers no other
   * way to query a block that is not canonical yet.
   */
  private static final String PENDING = "pending";

  private final EthereumRpc rpc;
  private final OpEngine engine;

  private final GethClient geth;

  private volatile @Nullable KnownProof lastProof;
  private volatile @Nullable KnownStart lastStart;
  private volatile @Nullable Estimate lastEstimate;

  private record KnownStart(BlockAttributes attributes, BlockHeader header, BlockStart start) {}

  private record KnownProof(Address account, List<Hash32> slots, AccountProof proof) {}

  private record Estimate(Hash32 parent, BlockStart start) {}

  /**
   * Creates an adapter for op-reth or op-geth from its Engine API and JSON-RPC endpoints.
   *
   * @param engine the Engine API, with JWT authentication
   * @param rpc the endpoint with {@code --http.api eth,debug,txpool}
   */
  public OpClient(JsonRpcClient engine, JsonRpcClient rpc, ChainId chain) {
    this(engine, rpc, chain, _ -> false);
  }

  /**
   * Creates an adapter that selects a block's mempool transactions itself if {@code avoidsOwnBlock}
   * accepts the parent's hash. See {@link BoundTransactionWatch}.
   */
  public OpClient(
      JsonRpcClient engine, JsonRpcClient rpc, ChainId chain, Predicate<Hash32> avoidsOwnBlock) {
    this.rpc = new EthereumRpc(rpc, chain, START_HINT);
    this.engine = new OpEngine(new EthereumRpc(engine, chain, START_HINT), avoidsOwnBlock);
    this.geth = new GethClient(engine, rpc, chain, START_HINT);
  }

  /**
   * Returns the next block's fee parameters. OP rollups have their own base fee rules, so we have
   * the client build a deposits-only block, and read the fees from it. If op-node has not sent
   * payload attributes, we estimate the fees.
   */
  @Override
  public BlockStart blockStart(BlockHeader parent, BlockAttributes attributes) {
    var known = lastStart;
    if (known != null && known.attributes().equals(attributes)) {
      return known.start();
    }
    if (attributes.op().isEmpty()) {
      var estimate = lastEstimate;
      if (estimate == null || !estimate.parent().equals(parent.hash())) {
        estimate = new Estimate(parent.hash(), estimatedStart(parent));
        lastEstimate = estimate;
      }
      return estimate.start();
    }
    var block = depositsOnly(attributes).block();
    var start =
        new BlockStart(
            new Wei(block.header().baseFee()),
            block.header().gasUsed(),
            OpBlockRules.feesOf(block.transactions().getFirst()));
    lastStart = new KnownStart(attributes, block.header(), start);
    return start;
  }

  /**
   * Estimates the next block's fees without building a block, for use in simulations. Assumes that
   * the L1 fees are the same as in the parent block.
   */
  private BlockStart estimatedStart(BlockHeader parent) {
    var responses =
        rpc.callAll(
            List.of(
                Call.of("eth_feeHistory", "0x1", Hex.of(parent.number().value()), List.of()),
                Call.of(
                    "eth_getRawTransactionByBlockHashAndIndex", parent.hash().toString(), "0x0")));
    var baseFee = new Wei(Hex.integer(responses.getFirst().at("/baseFeePerGas/1")));
    return new BlockStart(baseFee, 0, feesOf(responses.getLast()));
  }

  /** Reads the L1 fee parameters from a block's first deposit; zero for a genesis block. */
  private static L1Fees feesOf(JsonNode first) {
    var deposit = first.isNull() ? Bytes.EMPTY : Hex.bytes(first);
    return deposit.isEmpty() ? L1Fees.NONE : OpBlockRules.feesOf(deposit);
  }

  private Payload depositsOnly(BlockAttributes attributes) {
    if (build(attributes, List.of()) instanceof Built(var payload)) {
      return payload;
    }
    throw new UnavailableException("the execution client refuses op-node's own transactions");
  }

  @Override
  public BuildResult build(BlockAttributes attributes, List<Bytes> transactions) {
    return buildAtLeast(transactions.size(), attributes, transactions);
  }

  /**
   * Builds a block of the given transactions, and fails unless the first {@code required} of them
   * are included. The others are optional: an older op-reth omits them if they are invalid. If
   * there are optional ones, the caller must resolve an unexplained refusal.
   */
  private BuildResult buildAtLeast(
      int required, BlockAttributes attributes, List<Bytes> transactions) {
    var result = buildOnce(required, attributes, transactions);
    return required == transactions.size()
            && result instanceof Refused refused
            && refused.cause() == BuildResult.Cause.UNEXPLAINED
        ? explain(attributes, transactions)
        : result;
  }

  private BuildResult buildOnce(
      int required, BlockAttributes attributes, List<Bytes> transactions) {
    var op = opOf(attributes);
    var all = afterDeposits(attributes, transactions);
    try {
      Supplier<Optional<Payload>> job = () -> engine.build(attributes.parent().hash(), op, all);
      var first = job.get();
      if (first.isEmpty() && !OpBlockRules.surelyFit(op, transactions)) {
        return FULL;
      }
      var built = first.or(job).orElseThrow(OpClient::lostJob);
      return firstOmitted(built, all.subList(0, op.deposits().size() + required))
          .orElseGet(() -> OpBlockRules.checked(built, all));
    } catch (JsonRpcException e) {
      var data = String.valueOf(e.data());
      if (data.contains(REFUSAL)) {
        return Refused.fromGethError(OpJson.errorIn(data));
      }
      if (e.code() != INVALID_ATTRIBUTES || transactions.isEmpty()) {
        throw e;
      }
      return new Refused(BuildResult.Cause.UNEXPLAINED, Optional.empty(), e.nodeMessage());
    }
  }

  /**
   * Finds the transaction for which the client has rejected this list, and the reason. Throws if
   * the client rejects op-node's attributes even without the list.
   */
  private BuildResult explain(BlockAttributes attributes, List<Bytes> transactions) {
    IntFunction<BuildResult> buildFirst =
        count -> buildOnce(count, attributes, transactions.subList(0, count));
    var index =
        OffenderSearch.firstRejected(
            transactions.size(), count -> buildFirst.apply(count) instanceof Built);
    var before = buildFirst.apply(index);
    if (!(before instanceof Built(var payload))) {
      return before;
    }
    var header = payload.header();
    var offender = transactions.get(index);
    if (TransactionDecoder.gasLimitOf(offender) > header.gasLimit() - header.gasUsed()) {
      return FULL;
    }
    var rejected = transactions.subList(0, index + 1);
    var why =
        DryRun.rejectionReason(rpc, new EthereumBlock(header, afterDeposits(attributes, rejected)));
    // A trace does not check the DA footprint.
    return why.isEmpty() && !OpBlockRules.surelyFit(opOf(attributes), rejected)
        ? FULL
        : invalid(offender, why);
  }

  private static List<Bytes> afterDeposits(BlockAttributes attributes, List<Bytes> transactions) {
    return Stream.concat(opOf(attributes).deposits().stream(), transactions.stream()).toList();
  }

  private static UnavailableException lostJob() {
    return new UnavailableException(
        "the execution client has ended a job without a block; see its log");
  }

  /**
   * Returns a build failure for the first required transaction that the built block lacks. An older
   * op-reth skips invalid transactions without an error, so a trace supplies the reason.
   */
  private Optional<BuildResult> firstOmitted(Payload built, List<Bytes> wanted) {
    var held = built.block().transactions();
    for (var i = 0; i < wanted.size(); i++) {
      var raw = wanted.get(i);
      if (i == held.size() || !held.get(i).equals(raw)) {
        var why =
            DryRun.rejectionReason(
                rpc, new EthereumBlock(built.header(), wanted.subList(0, i + 1)));
        return Optional.of(invalid(raw, why));
      }
    }
    return Optional.empty();
  }

  private static Refused invalid(Bytes raw, Optional<String> why) {
    var reason =
        "the execution client rejects tx: %s: %s"
            .formatted(Keccak256.hash(raw), why.orElse("it is invalid"));
    return new Refused(Refused.fromGethError(reason).cause(), TransactionSender.of(raw), reason);
  }

  @Override
  public BuildResult build(
      BlockAttributes attributes, List<Bytes> top, Predicate<PoolTransaction> admitted) {
    return buildInTime(attributes, top, admitted, DryRun.DEFAULT_TIMEOUT);
  }

  /**
   * Builds a block of the top, followed by mempool transactions. These are normally copied from the
   * block that op-node asked the execution client to build. We cannot let the client append its
   * mempool to the top itself, because since the Jovian fork that yields an invalid block.
   */
  @Override
  public BuildResult buildInTime(
      BlockAttributes attributes,
      List<Bytes> top,
      Predicate<PoolTransaction> admitted,
      Duration timeout) {
    var built =
        avoidsOwnBlock(attributes)
            ? filler(opOf(attributes), top, inTime(attributes, headerOf(attributes), top, timeout))
                .fromListing(admitted)
            : fromOwnBlock(attributes, top, admitted, timeout);
    // Fail if op-node has chosen a new head while this block was being built. Importing the stale
    // block would only delay op-node's next one.
    engine.requireHead(attributes.parent().hash());
    return built;
  }

  /** Returns whether this block's mempool transactions are selected without the client's block. */
  public boolean avoidsOwnBlock(BlockAttributes attributes) {
    return engine.avoidsOwnBlock(attributes.parent().hash());
  }

  private BuildResult fromOwnBlock(
      BlockAttributes attributes,
      List<Bytes> top,
      Predicate<PoolTransaction> admitted,
      Duration timeout) {
    var op = opOf(attributes);
    Supplier<Optional<Payload>> job =
        () -> engine.fetchOpNodePayload(attributes.parent().hash(), op);
    var own = job.get().or(job).orElseThrow(OpClient::lostJob);
    OpBlockRules.requireKnownTypes(own);
    var all = own.block().transactions();
    var chosen = all.subList(Math.min(op.deposits().size(), all.size()), all.size());
    return filler(op, top, inTime(attributes, own.header(), top, timeout))
        .fromMempool(new Built(own), chosen, admitted);
  }

  /**
   * Builds a block of all {@code forced} transactions, followed by the valid {@code optional} ones.
   * To limit retries, drops the remaining optional transactions after several have made the build
   * fail.
   *
   * @param optional signed transactions, in nonce order per sender
   */
  public BuildResult build(BlockAttributes attributes, List<Bytes> forced, List<Bytes> optional) {
    return filler(opOf(attributes), forced, list -> buildAtLeast(forced.size(), attributes, list))
        .fromList(optional);
  }

  /**
   * Extends a mempool filter with a cap on the block's total mempool gas. The cap is low enough
   * that even the slowest code keeps to the timeout. The filter is stateful, so use it for one
   * block only.
   */
  public static Predicate<PoolTransaction> lowGasOnly(
      Predicate<PoolTransaction> admitted, Duration timeout) {
    return admitted.and(DryRun.lowGasFilter(timeout));
  }

  /**
   * Builds a block of the top, followed by the valid ones of the given mempool transactions. Fails
   * if those execute too slowly after this particular top.
   */
  @Override
  public BuildResult buildInTime(
      BlockAttributes attributes, List<Bytes> top, List<Bytes> pool, Duration timeout) {
    var header = headerOf(attributes);
    return filler(opOf(attributes), top, inTime(attributes, header, top, timeout)).fromList(pool);
  }

  @Override
  public boolean runsWithin(BlockAttributes attributes, List<Bytes> transactions, Duration limit) {
    var block = new EthereumBlock(headerOf(attributes), afterDeposits(attributes, transactions));
    return DryRun.endsWithin(rpc, block.encoded(), limit);
  }

  /** Returns the header of the block that has these attributes and only their deposits. */
  private BlockHeader headerOf(BlockAttributes attributes) {
    var known = lastStart;
    return known != null && known.attributes().equals(attributes)
        ? known.header()
        : depositsOnly(attributes).header();
  }

  private Function<List<Bytes>, BuildResult> inTime(
      BlockAttributes attributes, BlockHeader header, List<Bytes> top, Duration timeout) {
    var before = afterDeposits(attributes, top);
    return list ->
        DryRun.guard(
            rpc,
            header,
            before,
            list.subList(top.size(), list.size()),
            timeout,
            count -> buildAtLeast(top.size(), attributes, list.subList(0, top.size() + count)));
  }

  private PoolFiller filler(
      OpAttributes op, List<Bytes> top, Function<List<Bytes>, BuildResult> build) {
    // op-reth serves no state of a block that is not canonical, so a trace supplies the spenders.
    return new PoolFiller(
        rpc,
        top,
        OpBlockRules.daLimitOf(op),
        build,
        (topOnly, _) -> StateAccesses.spenders(tracer(topOnly)::trace));
  }

  private static OpAttributes opOf(BlockAttributes attributes) {
    return attributes
        .op()
        .orElseThrow(() -> new IllegalArgumentException("a build needs op-node's attributes"));
  }

  @Override
  public List<CallSummary> trace(Payload built) {
    return tracer(built).summaries();
  }

  /** Stops before the first transaction that is too large to trace. */
  @Override
  public List<Footprint> footprints(Payload built, Set<Address> ignored) {
    return StateAccesses.footprints(built.block(), ignored, tracer(built)::trace);
  }

  @Override
  public List<Bytes> transactionsOf(Hash32 replaced) {
    return geth.transactionsOf(replaced);
  }

  private BlockTracer tracer(Payload built) {
    return new BlockTracer(rpc, built.block(), () -> requireValid(built));
  }

  private void requireValid(Payload built) {
    var status = execute(built);
    if (!(status instanceof PayloadStatus.Valid)) {
      throw new UnavailableException("the client refuses the block that it has built: " + status);
    }
  }

  @Override
  public Optional<Payload> payload(BlockNumber number) {
    return geth.payload(number);
  }

  @Override
  public BlockHeader head() {
    return geth.head();
  }

  @Override
  public Optional<BlockHeader> block(BlockNumber number) {
    return geth.block(number);
  }

  @Override
  public PayloadStatus execute(Payload payload) {
    return geth.execute(payload);
  }

  /**
   * Returns an executed block's receipts, checked against its receipts root. If the client does not
   * serve them, as op-reth does not during a reorg, reconstructs them from a trace.
   */
  @Override
  public List<Bytes> receipts(Payload executed) {
    return Stream.<Supplier<List<Bytes>>>of(
            () -> rpc.receipts(executed.hash().toString()),
            () -> rpc.receipts(PENDING),
            () -> tracer(executed).receipts())
        .map(OpClient::noneIfRefused)
        .filter(receipts -> OrderedRoot.of(receipts).equals(executed.header().receiptsRoot()))
        .findFirst()
        .orElseThrow(() ->
            new UnavailableException(
                "the execution client gives no receipts that fit block "
                    + executed.header().ref()));
  }

  private static List<Bytes> noneIfRefused(Supplier<List<Bytes>> receipts) {
    try {
      return receipts.get();
    } catch (JsonRpcException _) {
      return List.of();
    }
  }

  /**
   * Fetches an account proof for an executed block. If the lookup by block hash fails, uses the
   * {@code pending} tag and caches the result, because op-reth 2 stops serving that proof if the
   * same block is built a second time.
   */
  @Override
  public AccountProof prove(Payload executed, Address account, List<Hash32> slots) {
    var known = lastProof;
    if (known != null
        && known.account().equals(account)
        && known.slots().equals(slots)
        && known.proof().isOf(executed.header())) {
      return known.proof();
    }
    try {
      return rpc.prove(executed.hash(), account, slots);
    } catch (JsonRpcException byHash) {
      var proof = rpc.prove(PENDING, account, slots);
      if (!proof.isOf(executed.header())) {
        throw byHash;
      }
      lastProof = new KnownProof(account, slots, proof);
      return proof;
    }
  }

  /**
   * Predicts the next block's attributes before op-node has sent them, by reusing the parent
   * block's fee recipient and prevRandao.
   */
  @Override
  public BlockAttributes expectedAttributes(BlockHeader parent, BlockAttributes planned) {
    return new BlockAttributes(
        parent.ref(), planned.timestamp(), parent.feeRecipient(), parent.randomness());
  }

  @Override
  public BlockSimulation simulation(AnnouncedBlock block) {
    return geth.simulation(block);
  }

  /**
   * Executes a block and makes it the head. Never call it on a sequencer's own client, whose head
   * only op-node may move.
   */
  @Override
  public PayloadStatus adopt(Payload payload) {
    return geth.adopt(payload);
  }

  @Override
  public JsonNode read(String method, Object... parameters) {
    return new PublicReads(rpc, geth::mempoolNonces).read(method, parameters);
  }

  @Override
  public AccountStates accounts(List<Address> accounts) {
    var calls = new ArrayList<>(EthereumRpc.accountCalls(accounts));
    calls.add(Call.of("eth_getRawTransactionByBlockNumberAndIndex", "latest", "0x0"));
    var responses = rpc.callAll(calls);
    var l1Fees = feesOf(responses.getLast());
    return rpc.accountsIn(responses, accounts)
        .withPrices(it -> new AccountStates.Prices(it.baseFee(), it.minTip(), l1Fees));
  }

  @Override
  public AccountStates.State sender(Address account) {
    return new PublicReads(rpc, geth::mempoolNonces).sender(StringNode.valueOf(account.toString()));
  }

  @Override
  public List<Long> mempoolNonces(Address sender) {
    return geth.mempoolNonces(sender);
  }

  @Override
  public void submit(Bytes transaction) {
    geth.submit(transaction);
  }
}
