package network.superblock.clients.execution.anvil;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.clients.execution.AccountProof;
import network.superblock.clients.execution.BlockStart;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.BuildResult.Built;
import network.superblock.clients.execution.BuildResult.Cause;
import network.superblock.clients.execution.BuildResult.Refused;
import network.superblock.clients.execution.BuildResult.StaleParent;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.MempoolSection;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.PayloadStatus.Invalid;
import network.superblock.clients.execution.PayloadStatus.Syncing;
import network.superblock.clients.execution.PayloadStatus.Valid;
import network.superblock.clients.execution.PoolTransaction;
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
import network.superblock.ethereum.block.Receipt;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.TransactionDecoding.Decoded;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.jsonrpc.JsonRpcClient.Call;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.queue.AccountStates;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * Drives anvil, the devnet's execution client. Anvil must run with {@code --no-mining}, {@code
 * --order fifo} and {@code --disable-pool-balance-checks}.
 */
public final class AnvilClient implements ExecutionClient {

  private static final Invalid OTHER_TRANSACTIONS =
      new Invalid("the block's header names other transactions");

  /**
   * The interval, in blocks, at which we roll back a block on anvil and mine it again. This saves
   * memory, because anvil copies all block hashes since its last rollback into every state
   * snapshot.
   */
  private static final int ROLLBACK_INTERVAL = 256;

  /**
   * The minimum base fee in wei, similar to that of live rollups. Without it, empty blocks soon
   * lower the base fee to 7 wei, which hides fee bugs.
   */
  private static final BigInteger MIN_BASE_FEE = BigInteger.valueOf(10_000_000);

  private final EthereumRpc rpc;
  private final TransactionDecoder decoder;
  private final AnvilMempool mempool;
  private final AnvilFilters filters;
  private final AnvilReads reads;
  private final AnvilTraces traces;

  /** The transactions of the blocks that were rolled back, which anvil forgets. */
  private final Map<Hash32, List<Bytes>> replacedBlocks = new HashMap<>();

  /** Present while anvil's newest block may be a speculative block that must be rolled back. */
  private Optional<TrialBlock> trial = Optional.empty();

  /**
   * A speculative block that anvil has mined only to execute it. It is rolled back unless it
   * becomes canonical.
   *
   * @param parent the canonical head
   * @param block empty until anvil has returned the mined block
   */
  private record TrialBlock(BlockHeader parent, Optional<Payload> block) {}

  /** The block parameters to set before anvil mines. Anvil chooses prevRandao itself. */
  private record Environment(
      Instant timestamp, Address feeRecipient, long gasLimit, BigInteger baseFee) {

    static Environment of(BlockHeader header) {
      return new Environment(
          header.timestamp(), header.feeRecipient(), header.gasLimit(), header.baseFee());
    }
  }

  public AnvilClient(JsonRpcClient rpc, ChainId chain) {
    this.rpc = new EthereumRpc(rpc, chain, "is it an anvil?");
    this.decoder = new TransactionDecoder(chain);
    this.mempool = new AnvilMempool(decoder);
    this.filters = new AnvilFilters(this.rpc);
    this.reads = new AnvilReads(this.rpc);
    this.traces = new AnvilTraces(this.rpc);
  }

  /** Returns the canonical head, after rolling back any speculative block. */
  @Override
  public synchronized BlockHeader head() {
    var newest = rpc.head();
    if (trial.isEmpty()) {
      return newest;
    }
    var parent = trial.get().parent();
    // If anvil has restarted, the speculative block is already gone and needs no rollback.
    var isTrialBlock = newest.parentHash().equals(parent.hash());
    if (isTrialBlock) {
      rpc.callOnce("anvil_rollback", 1);
    }
    // Clear anvil's mempool, so that users cannot read legs of undecided xTs that remain there.
    rpc.call("anvil_dropAllTransactions");
    trial = Optional.empty();
    refill();
    return isTrialBlock ? parent : newest;
  }

  /**
   * Rolls back any speculative block, so that a sequencer never finds an undecided xT on the chain
   * after a crash.
   */
  @Override
  public synchronized void endTrial() {
    if (trial.isPresent()) {
      head();
    }
  }

  @Override
  public synchronized Optional<BlockHeader> block(BlockNumber number) {
    endTrial();
    return rpc.header(number);
  }

  @Override
  public synchronized Optional<Payload> payload(BlockNumber number) {
    return block(number).map(rpc::payload);
  }

  @Override
  public synchronized JsonNode read(String method, Object... parameters) {
    endTrial();
    ArrayNode given = JsonMapper.shared().valueToTree(parameters);
    return filters.handle(method, given).orElseGet(() -> reads.handle(method, given));
  }

  @Override
  public synchronized AccountStates accounts(List<Address> accounts) {
    endTrial();
    return rpc.accounts(accounts);
  }

  @Override
  public synchronized AccountStates.State sender(Address account) {
    var nonce = read("eth_getTransactionCount", account.toString(), "pending");
    var balance = read("eth_getBalance", account.toString(), "latest");
    return new AccountStates.State(Hex.quantity(nonce), new Wei(Hex.integer(balance)));
  }

  @Override
  public synchronized List<Long> mempoolNonces(Address sender) {
    return mempool.noncesOf(sender);
  }

  @Override
  public BlockStart blockStart(BlockHeader parent, BlockAttributes attributes) {
    return new BlockStart(new Wei(parent.nextBaseFee().max(MIN_BASE_FEE)), 0, L1Fees.NONE);
  }

  @Override
  public BuildResult build(BlockAttributes attributes, List<Bytes> transactions) {
    return build(attributes, transactions, List.of(), List.of());
  }

  @Override
  public synchronized BuildResult build(
      BlockAttributes attributes, List<Bytes> top, Predicate<PoolTransaction> admitted) {
    var pool = MempoolSection.of(mempool.transactions(), top, admitted).raw();
    return build(attributes, top, List.of(), pool);
  }

  @Override
  public BuildResult buildInTime(
      BlockAttributes attributes, List<Bytes> top, List<Bytes> pool, Duration timeout) {
    return build(attributes, top, pool, List.of());
  }

  @Override
  public synchronized List<Bytes> transactionsOf(Hash32 replaced) {
    return replacedBlocks.getOrDefault(replaced, List.of());
  }

  /**
   * Has anvil mine a block: first the required transactions (the top), then the valid ones of
   * {@code listed} in their order, and of {@code pool} in any order.
   */
  private synchronized BuildResult build(
      BlockAttributes attributes, List<Bytes> top, List<Bytes> listed, List<Bytes> pool) {
    var parent = head();
    if (!parent.ref().equals(attributes.parent())) {
      return new StaleParent();
    }
    var only =
        BlockAttributes.after(parent.ref(), attributes.timestamp(), attributes.feeRecipient());
    if (!attributes.equals(only)) {
      throw new IllegalArgumentException(
          "anvil takes no other randomness than " + only.randomness());
    }
    var environment =
        new Environment(
            attributes.timestamp(),
            attributes.feeRecipient(),
            parent.gasLimit(),
            blockStart(parent, attributes).baseFee().amount());
    trial = Optional.of(new TrialBlock(parent, Optional.empty()));
    var ordered = Stream.concat(top.stream(), listed.stream()).toList();
    var refusals = mine(environment, ordered, pool);
    var payload = rpc.newest(Stream.concat(ordered.stream(), pool.stream()).toList());
    var mined = payload.block().transactions();
    for (var i = 0; i < top.size(); i++) {
      if (i == mined.size() || !mined.get(i).equals(top.get(i))) {
        return refusal(top.get(i), payload.header(), refusals);
      }
    }
    trial = Optional.of(new TrialBlock(parent, Optional.of(payload)));
    return new Built(payload);
  }

  /** Determines why anvil omitted a transaction from a block, since anvil gives no reason. */
  private Refused refusal(Bytes transaction, BlockHeader without, Map<Bytes, String> refusals) {
    if (!(decoder.decode(transaction) instanceof Decoded(var signed))) {
      return new Refused(Cause.INVALID, Optional.empty(), "no transaction of this chain");
    }
    var sender = Optional.of(signed.sender());
    var error = refusals.get(transaction);
    if (error != null) {
      return new Refused(Cause.INVALID, sender, error);
    }
    if (without.gasUsed() + signed.body().gasLimit() > without.gasLimit()) {
      return new Refused(Cause.BLOCK_FULL, sender, "gas limit reached");
    }
    var next =
        Hex.quantity(rpc.call("eth_getTransactionCount", signed.sender().toString(), "latest"));
    if (signed.nonce() > next) {
      return new Refused(
          Cause.NONCE_TOO_HIGH,
          sender,
          "nonce too high: address %s, tx: %d state: %d"
              .formatted(signed.sender(), signed.nonce(), next));
    }
    var balance = Hex.integer(rpc.call("eth_getBalance", signed.sender().toString(), "latest"));
    return balance.compareTo(signed.body().maxCost().amount()) < 0
        ? new Refused(
            Cause.UNFUNDED,
            sender,
            "insufficient funds for gas * price + value: address %s have %s want %s"
                .formatted(signed.sender(), balance, signed.body().maxCost().amount()))
        : new Refused(
            Cause.INVALID, sender, "left out: is its nonce the next one, and its fee high enough?");
  }

  @Override
  public synchronized PayloadStatus execute(Payload payload) {
    if (isTrialBlock(payload)) {
      return new Valid();
    }
    if (!hasItsTransactions(payload)) {
      return OTHER_TRANSACTIONS;
    }
    var head = head();
    if (isAdopted(payload.header())) {
      return new Valid();
    }
    if (!head.hash().equals(payload.header().parentHash())) {
      return missing(payload.header());
    }
    trial = Optional.of(new TrialBlock(head, Optional.empty()));
    var status = mine(payload);
    if (status instanceof Valid) {
      trial = Optional.of(new TrialBlock(head, Optional.of(payload)));
    }
    return status;
  }

  @Override
  public synchronized List<Bytes> receipts(Payload executed) {
    return at(executed, rpc::receipts).stream().map(Receipt::encoded).toList();
  }

  @Override
  public synchronized AccountProof prove(Payload executed, Address account, List<Hash32> slots) {
    return at(executed, hash -> rpc.prove(hash, account, slots));
  }

  @Override
  public synchronized List<CallSummary> trace(Payload built) {
    return at(built, traces::summaries);
  }

  @Override
  public synchronized List<Footprint> footprints(Payload built, Set<Address> ignored) {
    return at(
        built,
        hash ->
            StateAccesses.footprints(
                built.block(),
                ignored,
                options -> rpc.traceBlock("debug_traceBlockByHash", hash.toString(), options)));
  }

  @Override
  public BlockSimulation simulation(AnnouncedBlock block) {
    return new BlockSimulation(this::simulate, BlockSimulation.Dialect.ANVIL, block);
  }

  private synchronized JsonNode simulate(String method, Object... parameters) {
    endTrial();
    return rpc.callUntrusted(method, parameters);
  }

  /**
   * Runs a query against a block on anvil. If anvil has rolled the block back, mines it again
   * first.
   */
  private <T> T at(Payload payload, Function<Hash32, T> read) {
    if (!(execute(payload) instanceof Valid)) {
      throw new IllegalStateException("the anvil cannot execute %s now".formatted(payload.hash()));
    }
    return read.apply(payload.hash());
  }

  private boolean isTrialBlock(Payload payload) {
    return trial.flatMap(TrialBlock::block).filter(payload::equals).isPresent();
  }

  @Override
  public synchronized PayloadStatus adopt(Payload payload) {
    if (isTrialBlock(payload) && payload.header().number().value() % ROLLBACK_INTERVAL != 0) {
      trial = Optional.empty();
      mempool.removeMined(payload.block().transactions());
      refill();
      return new Valid();
    }
    var header = payload.header();
    if (!hasItsTransactions(payload)) {
      return OTHER_TRANSACTIONS;
    }
    var head = head();
    if (head.hash().equals(header.hash())) {
      return new Valid();
    }
    if (isAdopted(header)) {
      rollBackTo(head, header.number());
      refill();
      return new Valid();
    }
    var parent = new BlockNumber(header.number().value() - 1);
    if (!rpc.header(parent).map(BlockHeader::hash).equals(Optional.of(header.parentHash()))) {
      return missing(header);
    }
    var replaced = rollBackTo(head, parent);
    var status = mine(payload);
    if (status instanceof Valid) {
      mempool.removeMined(payload.block().transactions());
    } else {
      rollBackTo(rpc.head(), parent);
      for (var old : replaced) {
        mine(old);
        mempool.removeMined(old.block().transactions());
      }
    }
    refill();
    return status;
  }

  private static boolean hasItsTransactions(Payload payload) {
    return payload.block().transactionsRoot().equals(payload.header().transactionsRoot());
  }

  private boolean isAdopted(BlockHeader header) {
    return rpc.header(header.number()).filter(header::equals).isPresent();
  }

  private static Syncing missing(BlockHeader header) {
    return new Syncing(
        "the anvil does not have %s, the parent of block %s: adopt the blocks before it first"
            .formatted(header.parentHash(), header.number()));
  }

  /** Rolls back the blocks above {@code number}, and returns their transactions to the mempool. */
  private List<Payload> rollBackTo(BlockHeader head, BlockNumber number) {
    var depth = head.number().value() - number.value();
    if (depth == 0) {
      return List.of();
    }
    var replaced = new ArrayList<Payload>();
    for (var above = number.value() + 1; above <= head.number().value(); above++) {
      replaced.add(rpc.payload(rpc.header(new BlockNumber(above)).orElseThrow()));
    }
    var codes = ContractCodeBackup.before(rpc);
    rpc.callOnce("anvil_rollback", depth);
    codes.restore();
    filters.rewindTo(number);
    for (var old : replaced) {
      old.block().transactions().forEach(mempool::add);
      replacedBlocks.put(old.hash(), old.block().transactions());
    }
    return List.copyOf(replaced);
  }

  /**
   * Validates a block by having anvil mine its transactions, and checking that the resulting header
   * is the same.
   */
  private PayloadStatus mine(Payload payload) {
    var environment = Environment.of(payload.header());
    mine(environment, payload.block().transactions(), List.of());
    var mined = rpc.head();
    return mined.equals(payload.header())
        ? new Valid()
        : new Invalid("the anvil executed the block to %s".formatted(mined));
  }

  /** Mines the top and then the mempool transactions. Returns those that anvil refused, and why. */
  private Map<Bytes, String> mine(Environment block, List<Bytes> top, List<Bytes> pool) {
    try {
      prepare(block);
    } catch (JsonRpcException _) {
      // A restarted anvil uses the real time, and would refuse an earlier timestamp.
      rpc.call("evm_setTime", block.timestamp().getEpochSecond());
      prepare(block);
    }
    var refusals = new HashMap<Bytes, String>();
    // Send the transactions one by one, because anvil runs a batch's calls in any order.
    for (var transaction : top) {
      try {
        rpc.callOnce("eth_sendRawTransaction", transaction.toString());
      } catch (JsonRpcException refused) {
        refusals.put(transaction, refused.nodeMessage());
      }
    }
    sendAll(pool);
    rpc.callOnce("evm_mine");
    return refusals;
  }

  private void prepare(Environment block) {
    rpc.callAll(
        List.of(
            Call.of("anvil_dropAllTransactions"),
            Call.of("evm_setNextBlockTimestamp", block.timestamp().getEpochSecond()),
            Call.of("anvil_setCoinbase", block.feeRecipient().toString()),
            Call.of("evm_setBlockGasLimit", Hex.of(block.gasLimit())),
            // Set the base fee: after a rollback, anvil still derives it from the reverted block.
            Call.of("anvil_setNextBlockBaseFeePerGas", Hex.of(block.baseFee()))));
  }

  @Override
  public synchronized void submit(Bytes transaction) {
    MempoolSection.requireNoBlobs(transaction);
    if (decoder.decode(transaction) instanceof TransactionDecoding.Refused refused) {
      throw JsonRpcException.refused(refused.message());
    }
    endTrial();
    rpc.forward("eth_sendRawTransaction", transaction.toString());
    mempool.add(transaction);
    filters.submitted(Keccak256.hash(transaction));
  }

  /** Copies our in-memory mempool to anvil, so that anvil gives wallets the right next nonce. */
  private void refill() {
    sendAll(mempool.transactions());
  }

  private void sendAll(List<Bytes> transactions) {
    if (transactions.isEmpty()) {
      return;
    }
    try {
      rpc.callAll(
          transactions.stream()
              .map(each -> Call.of("eth_sendRawTransaction", each.toString()))
              .toList());
    } catch (JsonRpcException _) {
      // Ignore the error: anvil has rejected some transactions, but accepted the others.
    }
  }
}
