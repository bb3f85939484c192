package network.superblock.simulator.ethereum;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.api.ClientsBlock;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.TopXt;
import network.superblock.simulator.ethereum.ExecutedBlock.ExecutedXt;

/**
 * A rollup's execution client, with the blocks that it has executed and its mempool. It is a
 * process of its own and keeps both when the sequencer ends.
 */
public final class ExecutionClient {

  public static final Address COORDINATOR = Mailbox.address(0xc0);

  private final ChainId chain;
  private final Transactions transactions;
  private final Blocks blocks;
  private final Consumer<ExecutedBlock> watch;
  private final Set<Hash32> executed = new HashSet<>();
  private final Set<Bytes> mempool = new LinkedHashSet<>();
  private final Set<Bytes> slow = new LinkedHashSet<>();
  private Optional<Bytes> leaked = Optional.empty();

  /** The number of builds for which the slow sender was last skipped. */
  private long penalty = 1;

  private long buildsToSkip;
  private ExecutedBlock head;
  private BlockExecution.Mode mode = BlockExecution.Mode.BLOCK;
  private boolean acceptsAnything;
  private boolean refusesTops;

  /**
   * A client that has only the genesis block.
   *
   * @param watch is told of each new head
   */
  public ExecutionClient(
      ExecutedBlock genesis,
      Transactions transactions,
      Blocks blocks,
      Consumer<ExecutedBlock> watch) {
    this.watch = watch;
    this.chain = genesis.chain();
    this.transactions = transactions;
    this.blocks = blocks;
    this.head = genesis;
    executed.add(genesis.hash());
  }

  public ExecutedBlock head() {
    return head;
  }

  /** Takes a transaction of a user into the mempool. */
  public void offer(Bytes transaction) {
    mempool.add(transaction);
  }

  /** Takes a transaction that is cheap in the client's own block, and burns its gas in ours. */
  public void offerSlow(Bytes transaction) {
    slow.add(transaction);
  }

  /** A call with the coordinator's next nonce reaches the mempool. */
  public void leakCoordinatorCall() {
    var nonce = head.after().account(COORDINATOR).nonce();
    leaked =
        Optional.of(
            transactions.sign(
                new Transaction(COORDINATOR, nonce, BlockExecution.BEGIN_GAS, new Call.End())));
  }

  /** The operator removes that call from the mempool. */
  public void dropLeakedCall() {
    leaked = Optional.empty();
  }

  /** Says what the sequencer's port reads from the client's own block. */
  public ClientsBlock describe(ExecutedBlock own) {
    return new ClientsBlock(
        own.transactions().stream()
            .anyMatch(raw -> transactions.read(raw).sender().equals(COORDINATOR)),
        own.transactions().stream().anyMatch(transactions::isBound));
  }

  boolean stalls(TopXt xt) {
    return xt.leg().transactions().stream().map(transactions::read).anyMatch(Transaction::stalls);
  }

  int millisOfWork(TopXt xt) {
    return transactions.millisOfWork(xt.leg().transactions(), /* isPlan= */ false);
  }

  /** A low-gas mempool section has no capacity for a slow transaction's gas limit. */
  boolean isTooSlow(ClientCommand command) {
    return command instanceof ClientCommand.Build(_, _, Pool.Mempool pool)
        && !pool.isLowGas()
        && buildsToSkip == 0
        && slow.stream()
            .map(transactions::read)
            .anyMatch(it -> it.nonce() == head.after().account(it.sender()).nonce());
  }

  /**
   * From now on whoever burns tokens keeps them; no more with {@code false}. It goes on to accept
   * its own inventions.
   */
  public void inventTokens(boolean next) {
    mode = next ? BlockExecution.Mode.BLOCK_WITH_INVENTED_TOKENS : BlockExecution.Mode.BLOCK;
    acceptsAnything = true;
  }

  /** The coordinator cannot pay: from now on no block with xTs can be built, until it can. */
  public void refuseTops(boolean next) {
    refusesTops = next;
  }

  /** An operator mends the client, and rewinds it to the last block that invented nothing. */
  public void rewindToSound() {
    acceptsAnything = false;
    while (!head.isSound()) {
      loseBlocks(1);
    }
  }

  /** Loses its last blocks, as a hard kill can do it. Their transactions return to the mempool. */
  public void loseBlocks(int count) {
    var kept = head;
    for (var i = 0; i < count && kept.number().value() > 0; i++) {
      executed.remove(kept.hash());
      kept = blocks.parentOf(kept);
    }
    moveTo(kept);
  }

  /** The immediate response of a healthy client. */
  public CommandResponse respond(ClientCommand command) {
    return switch (command) {
      case ClientCommand.Build _ when isTooSlow(command) -> timeOut();
      case ClientCommand.Build(var attributes, var top, var pool) -> {
        if (buildsToSkip > 0 && pool instanceof Pool.Mempool section && !section.isLowGas()) {
          buildsToSkip--;
        }
        yield attributes.parent().equals(head.ref()) ? build(attributes, top, pool) : headIs();
      }
      case ClientCommand.Repeat again ->
          again.attributes().parent().equals(head.ref()) ? repeat(again) : headIs();
      case ClientCommand.Trace(var block) ->
          new CommandResponse.Traced(RecordedLeg.trace(blocks.of(block.hash()), transactions));
      case ClientCommand.Adopt(var block) -> adopt(block.hash(), block.parentHash());
      case ClientCommand.Restore(var block) ->
          adopt(block.hash(), blocks.of(block.hash()).parentHash());
      case ClientCommand.ReadBlock(var number) ->
          find(number)
              .<CommandResponse>map(
                  found -> new CommandResponse.BlockRead(found.built(), found.xts()))
              .orElse(new CommandResponse.NoBlock());
    };
  }

  /**
   * Models the sequencer's {@code SlowTransactions}. While a bound transaction keeps the client's
   * own block from mining a slow one, the slow sender is skipped for ever more builds.
   */
  private CommandResponse timeOut() {
    if (mempool.stream().anyMatch(transactions::isBound)) {
      penalty *= 4;
      buildsToSkip = penalty;
    }
    return new CommandResponse.TooSlow();
  }

  /** Follows a fork choice of op-node. */
  public void choose(ExecutedBlock block) {
    if (!block.ref().equals(head.ref())) {
      executed.add(block.hash());
      moveTo(block);
    }
  }

  /** Builds the block of op-node's job on the head, and does not adopt it. */
  public ExecutedBlock ownBlock(BlockAttributes job) {
    var execution = new BlockExecution(chain, job.number(), head.after(), mode);
    if (!job.op().orElseThrow().noTxPool()) {
      leaked
          .filter(raw -> execution.refusal(transactions.read(raw)).isEmpty())
          .ifPresent(raw -> execution.run(raw, transactions.read(raw)));
      fill(execution, _ -> false);
      slow.forEach(raw -> takes(execution, raw));
    }
    return seal(job, execution, List.of());
  }

  private CommandResponse repeat(ClientCommand.Repeat command) {
    var number = command.attributes().number();
    var first = blocks.of(command.first().hash());
    var execution = new BlockExecution(chain, number, head.after(), mode);
    var legs = RecordedLeg.of(first, transactions);
    var xts = new ArrayList<ExecutedXt>();
    for (var xt : command.xts()) {
      var position = first.xts().indexOf(xt);
      var leg = legs.get(position);
      call(execution, new Call.Begin(number, xt, leg.begin().partners(), leg.begin().messages()));
      if (!runsAs(first.top().get(position), leg, execution)) {
        return new CommandResponse.Unrepeatable(xt, "it fails, or sends other messages");
      }
      xts.add(first.top().get(position));
    }
    if (!xts.isEmpty()) {
      call(execution, new Call.End());
    }
    RecordedLeg.poolOf(first, transactions).forEach(raw -> takes(execution, raw));
    for (var block : command.later()) {
      RecordedLeg.poolOf(blocks.of(block.hash()), transactions)
          .forEach(raw -> takes(execution, raw));
    }
    return new CommandResponse.Built(seal(command.attributes(), execution, xts).built(), List.of());
  }

  private boolean runsAs(ExecutedXt first, RecordedLeg leg, BlockExecution execution) {
    var accesses = new ArrayList<MailboxAccess>();
    for (var raw : leg.transactions()) {
      var transaction = transactions.read(raw);
      if (execution.refusal(transaction).isPresent()
          || !(execution.run(raw, transaction)
              instanceof BlockExecution.Result.Succeeded(var more))) {
        return false;
      }
      accesses.addAll(more);
    }
    return accesses.equals(first.accesses());
  }

  private CommandResponse headIs() {
    return new CommandResponse.HeadIs(head.ref(), head.timestamp());
  }

  private CommandResponse adopt(Hash32 hash, Hash32 parent) {
    if (!executed.contains(parent)) {
      return new CommandResponse.ParentMissing(head.ref(), head.timestamp());
    }
    var found = blocks.of(hash);
    if (!found.isSound() && !acceptsAnything) {
      return new CommandResponse.Failed("INVALID");
    }
    executed.add(hash);
    moveTo(found);
    return headIs();
  }

  /** The transactions of the blocks that are left behind go back to the mempool. */
  private void moveTo(ExecutedBlock next) {
    for (var old = head; !blocks.isInChainOf(next, old); old = blocks.parentOf(old)) {
      mempool.addAll(old.transactions());
    }
    head = next;
    watch.accept(next);
  }

  private Optional<ExecutedBlock> find(BlockNumber number) {
    var block = head;
    while (block.number().compareTo(number) > 0) {
      block = blocks.parentOf(block);
    }
    return Optional.of(block).filter(found -> found.number().equals(number));
  }

  private CommandResponse build(BlockAttributes attributes, List<TopXt> top, Pool pool) {
    if (refusesTops && !top.isEmpty()) {
      return new CommandResponse.Failed("insufficient funds of the coordinator");
    }
    var execution = new BlockExecution(chain, attributes.number(), head.after(), mode);
    var results = new ArrayList<SimulationResult>();
    var logs = new ArrayList<LogsDigest>();
    for (var xt : top) {
      var refusal =
          LegBudget.checkGasLimits(LegBudget.gasLimitOf(xt.leg().transactions()))
              .or(() -> run(execution, attributes.number(), xt, results));
      if (refusal.isEmpty()) {
        logs.add(execution.logsOfLeg());
        continue;
      }
      var blamed =
          refusal.get().cause() == Cause.BLOCK_FULL ? List.<XtId>of() : List.of(xt.leg().xt());
      return new CommandResponse.TopRefused(xt.leg().instance(), refusal.get(), blamed);
    }
    if (!top.isEmpty()) {
      call(execution, new Call.End());
    }
    if (pool instanceof Pool.Mempool(var withheld, _, _)) {
      fill(execution, raw -> withheld.contains(raw) || transactions.isBound(raw));
    }
    if (pool instanceof Pool.Replayed(var replaced)) {
      blocks.of(replaced.hash()).transactions().forEach(raw -> takes(execution, raw));
    }
    if (pool instanceof Pool.Listed(var listed, _)) {
      listed.forEach(raw -> takes(execution, raw));
    }
    var xts = new ArrayList<ExecutedXt>();
    for (var i = 0; i < top.size(); i++) {
      if (results.get(i) instanceof SimulationResult.Succeeded(var accesses)) {
        xts.add(new ExecutedXt(top.get(i).leg().xt(), accesses));
      }
    }
    return new CommandResponse.Built(seal(attributes, execution, xts).built(), results, logs);
  }

  /** Why a transaction of the xT can stand in no block here; empty if all can. */
  private Optional<VoteRefusal> run(
      BlockExecution execution, BlockNumber number, TopXt xt, List<SimulationResult> results) {
    call(execution, new Call.Begin(number, xt.leg().xt(), xt.leg().peers(), xt.inbox()));
    var accesses = new ArrayList<MailboxAccess>();
    long gasUsed = 0;
    var tips = Wei.ZERO;
    for (var raw : xt.leg().transactions()) {
      var transaction = transactions.read(raw);
      var refusal = execution.refusal(transaction);
      if (refusal.isPresent()) {
        return refusal;
      }
      gasUsed += transaction.gas();
      tips = tips.plus(transaction.tip().times(transaction.gas()));
      switch (execution.run(raw, transaction)) {
        case BlockExecution.Result.Succeeded(var more) -> accesses.addAll(more);
        case BlockExecution.Result.Missed(var header, var written) -> {
          var all = new ArrayList<>(BlockExecution.written(accesses));
          all.addAll(written);
          results.add(new SimulationResult.MissingMessage(header, all));
          return Optional.empty();
        }
        case BlockExecution.Result.Reverted(var reason) -> {
          results.add(new SimulationResult.Failed(new VoteRefusal(Cause.EXECUTION_FAILED, reason)));
          return Optional.empty();
        }
      }
    }
    results.add(
        CoordinatorCost.checkTips(
                xt.leg().peers().size(),
                xt.inbox(),
                tips,
                gasUsed,
                Transaction.BASE_FEE,
                L1Fees.NONE)
            .<SimulationResult>map(SimulationResult.Failed::new)
            .orElseGet(() -> new SimulationResult.Succeeded(accesses)));
    return Optional.empty();
  }

  /** Takes from the mempool what can stand in the block, in the order in which it came. */
  private void fill(BlockExecution execution, Predicate<Bytes> isExcluded) {
    var left = new ArrayList<>(mempool);
    left.removeIf(isExcluded);
    for (var before = left.size() + 1; left.size() < before; ) {
      before = left.size();
      left.removeIf(raw -> takes(execution, raw));
    }
  }

  private boolean takes(BlockExecution execution, Bytes raw) {
    var transaction = transactions.read(raw);
    if (transaction.sender().equals(COORDINATOR) || execution.refusal(transaction).isPresent()) {
      return false;
    }
    execution.run(raw, transaction);
    return true;
  }

  private void call(BlockExecution execution, Call call) {
    execution.call(call, transactions);
  }

  private ExecutedBlock seal(
      BlockAttributes attributes, BlockExecution execution, List<ExecutedXt> xts) {
    var after = execution.after();
    var hash =
        new Keccak256()
            .update(head.hash().bytes())
            .update(after.root().bytes())
            .update(Long.toString(attributes.timestamp().getEpochSecond()).getBytes(US_ASCII))
            .update(attributes.feeRecipient().bytes())
            .update(attributes.randomness().bytes());
    return blocks.put(
        new ExecutedBlock(
            chain,
            new BlockRef(attributes.number(), Hash32.of(hash.digest())),
            head.hash(),
            attributes.timestamp(),
            execution.transactions(),
            xts,
            after,
            head.isSound() && !execution.hasLied()));
  }
}
