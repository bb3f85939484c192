package network.superblock.simulator.ethereum;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.simulator.ethereum.State.Account;

/** Executes transactions one after the other, as they stand in a block. */
final class BlockExecution {

  private static final long GAS_LIMIT = 7_000_000;

  /** A block has this much gas beyond the share of its xTs. */
  private static final long GAS_OF_MEMPOOL = 1_000_000;

  static final long BEGIN_GAS = 60_000;
  private static final long MESSAGE_GAS = 20_000;
  static final Address COUNTER = Mailbox.address(0xcc);

  enum Mode {
    BLOCK,
    /** The client was changed: what is burned stays with its owner. */
    BLOCK_WITH_INVENTED_TOKENS,
    /** A planning node simulates the block, and a contract can tell. */
    PLAN
  }

  /** What a transaction came to. */
  sealed interface Result {

    record Succeeded(List<MailboxAccess> accesses) implements Result {}

    /**
     * It read a message that is not there, and reverted.
     *
     * @param written what it had written until then
     */
    record Missed(MailboxHeader header, List<MailboxMessage> written) implements Result {}

    record Reverted(String reason) implements Result {}
  }

  private final BlockNumber number;
  private final Mode mode;
  private final Mailbox mailbox;
  private final List<Bytes> transactions = new ArrayList<>();
  private final List<ContractLog> logs = new ArrayList<>();
  private State state;
  private long gas;
  private long gasLimit = GAS_LIMIT;
  private int legs;
  private boolean hasLied;

  BlockExecution(ChainId chain, BlockNumber number, State before, Mode mode) {
    this.number = number;
    this.state = before;
    this.mode = mode;
    this.mailbox = new Mailbox(chain, before.mailbox());
  }

  List<Bytes> transactions() {
    return transactions;
  }

  /** Whether a transaction came to something that the rules do not allow. */
  boolean hasLied() {
    return hasLied;
  }

  long nonceOf(Address sender) {
    return state.account(sender).nonce();
  }

  /** Why the transaction cannot be the next one; empty if it can. */
  Optional<VoteRefusal> refusal(Transaction transaction) {
    if (transaction.nonce() > nonceOf(transaction.sender())) {
      return Optional.of(new VoteRefusal(Cause.NONCE_TOO_HIGH, "nonce too high"));
    }
    if (transaction.nonce() < nonceOf(transaction.sender())) {
      return Optional.of(new VoteRefusal(Cause.INVALID_TRANSACTION, "nonce too low"));
    }
    if (transaction.overspends()) {
      return Optional.of(new VoteRefusal(Cause.INVALID_TRANSACTION, "insufficient funds"));
    }
    // The limit stands for the share of xTs in a block, which a planning node does not enforce.
    if (mode != Mode.PLAN && gas + transaction.gas() > gasLimit) {
      return Optional.of(new VoteRefusal(Cause.BLOCK_FULL, ""));
    }
    return Optional.empty();
  }

  /** Executes the next transaction. */
  Result run(Bytes raw, Transaction transaction) {
    var sender = transaction.sender();
    var account = state.account(sender);
    state = state.with(sender, new Account(account.nonce() + 1, account.tokens()));
    gas += transaction.gasUsed();
    if (transaction.call() instanceof Call.End) {
      gasLimit = GAS_LIMIT + GAS_OF_MEMPOOL;
    }
    transactions.add(raw);
    var before = state;
    mailbox.startTransaction();
    var result = call(transaction.call(), sender);
    if (!(result instanceof Result.Succeeded)) {
      mailbox.revert();
      state = before;
    }
    return result;
  }

  /** Executes a call of the coordinator. */
  void call(Call call, Transactions signed) {
    var messages = call instanceof Call.Begin begin ? begin.messages().size() : 0;
    var sender = ExecutionClient.COORDINATOR;
    var transaction =
        new Transaction(sender, nonceOf(sender), BEGIN_GAS + MESSAGE_GAS * messages, call);
    run(signed.sign(transaction), transaction);
  }

  /** Lists what the last transaction did to the mailbox, also if it then failed. */
  List<MailboxAccess> lastAccesses() {
    return mailbox.accesses();
  }

  /** Hashes what the counter has logged since the last {@code begin}. */
  LogsDigest logsOfLeg() {
    return LogsDigest.of(logs);
  }

  State after() {
    if (transactions.isEmpty()) {
      return state;
    }
    var root = new Keccak256().update(state.root().bytes());
    for (var transaction : transactions) {
      root.update(transaction);
    }
    if (hasLied) {
      root.update((byte) 1);
    }
    return new State(state.accounts(), mailbox.roots(), state.minted(), Hash32.of(root.digest()));
  }

  private Result call(Call call, Address sender) {
    switch (call) {
      case Call.Begin begin -> {
        if (!begin.number().equals(number)) {
          return new Result.Reverted("WrongBlock");
        }
        legs++;
        logs.clear();
        mailbox.begin(begin);
      }
      case Call.End _ -> mailbox.end();
      case Call.Script script -> {
        for (var op : script.ops()) {
          var failure = run(op, script.session(), sender);
          if (failure.isPresent()) {
            return failure.get();
          }
        }
      }
    }
    return new Result.Succeeded(mailbox.accesses());
  }

  /** Empty if the script goes on. */
  private Optional<Result> run(Op op, int session, Address sender) {
    if (!mailbox.isOpen() && !(op instanceof Op.Count)) {
      return Optional.of(new Result.Reverted("Closed"));
    }
    return switch (op) {
      case Op.Revert _ -> Optional.of(new Result.Reverted("reverted"));
      case Op.Write(var to, var label, var data) -> {
        mailbox.write(new MailboxMessage(mailbox.sent(to, session, label), data));
        yield Optional.empty();
      }
      case Op.WriteHeight(var to, var label) -> {
        var height = AbiWord.of(number.value()).bytes();
        mailbox.write(new MailboxMessage(mailbox.sent(to, session, label), height));
        yield Optional.empty();
      }
      case Op.Echo(var peer, var label) -> {
        var heard = mailbox.read(mailbox.received(peer, session, label)).orElse(Bytes.EMPTY);
        yield run(new Op.Write(peer, label, Keccak256.hash(heard).bytes()), session, sender);
      }
      case Op.InBlock(var real) ->
          mode == Mode.PLAN ? Optional.empty() : run(real, session, sender);
      case Op.InPlan(var real) -> mode == Mode.PLAN ? run(real, session, sender) : Optional.empty();
      case Op.UnlessFirst(var real) -> legs > 1 ? run(real, session, sender) : Optional.empty();
      case Op.As(var contract, var real) -> run(real, session, contract);
      case Op.LimitInflow(var tokens) ->
          state.minted() > tokens
              ? Optional.of(new Result.Reverted("HourlyLimitExceeded"))
              : Optional.empty();
      case Op.Stall _, Op.Work _, Op.Overspend _ -> Optional.empty();
      case Op.Count _ -> {
        logs.add(new ContractLog(COUNTER, List.of(), AbiWord.of(count()).bytes()));
        yield Optional.empty();
      }
      case Op.CountQuietly _ -> {
        count();
        yield Optional.empty();
      }
      case Op.WriteCount(var to, var label) ->
          run(new Op.Write(to, label, AbiWord.of(count()).bytes()), session, sender);
      case Op.Read(var from, var label) -> {
        var header = mailbox.received(from, session, label);
        if (mailbox.wasRead(header)) {
          yield Optional.of(new Result.Reverted("MessageAlreadyRead"));
        }
        yield mailbox.read(header).isPresent() ? Optional.empty() : Optional.of(missed(header));
      }
      case Op.ReadCount(var from, var label) -> {
        var header = mailbox.received(from, session, label);
        var count = mailbox.read(header).map(word -> new BigInteger(1, word.toArray()));
        count.ifPresent(it -> state = state.with(COUNTER, new Account(it.longValueExact(), 0)));
        yield count.isPresent() ? Optional.empty() : Optional.of(missed(header));
      }
      case Op.FakeMissingMessage(var from, var label) ->
          Optional.of(missed(mailbox.received(from, session, label)));
      case Op.Burn(var to, var label, var tokens) -> {
        if (state.account(sender).tokens() < tokens) {
          yield Optional.of(new Result.Reverted("too few tokens"));
        }
        if (mode == Mode.BLOCK_WITH_INVENTED_TOKENS) {
          hasLied = true;
        } else {
          give(sender, -tokens);
        }
        var amount = AbiWord.of(tokens).bytes();
        mailbox.write(new MailboxMessage(mailbox.sent(to, session, label), amount));
        yield Optional.empty();
      }
      case Op.Mint(var from, var label) -> {
        var header = mailbox.received(from, session, label);
        if (mailbox.wasRead(header)) {
          yield Optional.of(new Result.Reverted("MessageAlreadyRead"));
        }
        var amount = mailbox.read(header);
        amount.ifPresent(word -> give(sender, new BigInteger(1, word.toArray()).longValueExact()));
        yield amount.isPresent() ? Optional.empty() : Optional.of(missed(header));
      }
    };
  }

  private long count() {
    var count = nonceOf(COUNTER) + 1;
    state = state.with(COUNTER, new Account(count, 0));
    return count;
  }

  private Result missed(MailboxHeader header) {
    return new Result.Missed(header, written(mailbox.accesses()));
  }

  private void give(Address owner, long tokens) {
    var account = state.account(owner);
    var next = state.with(owner, new Account(account.nonce(), account.tokens() + tokens));
    state = new State(next.accounts(), next.mailbox(), next.minted() + tokens, next.root());
  }

  static List<MailboxMessage> written(List<MailboxAccess> accesses) {
    return accesses.stream()
        .filter(MailboxAccess.Written.class::isInstance)
        .map(MailboxAccess::message)
        .toList();
  }
}
