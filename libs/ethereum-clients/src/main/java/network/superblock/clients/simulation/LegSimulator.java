package network.superblock.clients.simulation;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.INVALID_TRANSACTION;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.MAILBOX_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.NONCE_TOO_HIGH;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import network.superblock.clients.execution.ExecutedTransaction;
import network.superblock.clients.execution.TracedTransaction;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.BlockSimulation.Call;
import network.superblock.clients.execution.rpc.CodeLookup;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.MailboxView;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.block.ResultBudget;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.planning.SimulatedLeg.CallResult;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulateLegRequest;

/**
 * Simulates one leg on an execution client, without storing anything. A leg of several transactions
 * is usually traced one at a time, so that we can stop when it exceeds its resource limits. See
 * docs/spec/queue.md, "Solo simulation".
 */
public final class LegSimulator {

  /** Whether a transaction could be included in a block after those already simulated. */
  private sealed interface Validity {}

  private record Valid(Call call) implements Validity {}

  private record Refused(VoteRefusal refusal) implements Validity {}

  /** A transaction that has caught a revert of the mailbox or the router, or a lack of gas. */
  private record Caught(int index, VoteRefusal refusal) {}

  private final BlockSimulation block;
  private final MailboxView mailbox;
  private final SimulateLegRequest leg;
  private final Round round;

  private final CaughtReverts caughtReverts;
  private final Set<SignedTransaction> validated = new HashSet<>();

  private final List<Call> tracedCalls = new ArrayList<>();

  /**
   * Creates a single-use simulator for one leg.
   *
   * @param block an unused simulation of the block that the leg would enter
   */
  public LegSimulator(BlockSimulation block, Address mailbox, SimulateLegRequest leg) {
    this.block = block;
    this.leg = leg;
    this.round = leg.round();
    this.mailbox = new MailboxView(round.chain(), mailbox);

    this.caughtReverts = new CaughtReverts(block, this.mailbox);
  }

  /** Returns the most gas that one execution of this leg can use in a simulation. */
  public static long maxGasOf(SimulateLegRequest leg) {
    return leg.calls().isEmpty()
        ? Math.min(LegBudget.gasLimitOf(leg.transactions()), LegBudget.GAS_LIMITS)
        : LegBudget.GAS_LIMITS;
  }

  /**
   * Simulates the leg. Call it once.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException if the client does not
   *     respond
   * @throws network.superblock.ethereum.jsonrpc.JsonRpcException if it cannot trace in this block
   */
  public SimulatedLeg run() {
    var ofCalls = leg.calls().stream().mapToLong(it -> Math.min(it.gasLimit(), Integer.MAX_VALUE));
    return LegBudget.checkGasLimits(LegBudget.gasLimitOf(leg.transactions()) + ofCalls.sum())
        .or(() ->
            leg.block().objectionTo(round.partners().size(), round.inbox(), leg.transactions()))
        .map(LegSimulator::refused)
        .or(this::untraced)
        .orElseGet(() -> traced(() -> {}));
  }

  /**
   * Simulates the leg in one request, if it is a single transaction or a single call behind a few
   * setup calls. Returns empty if the leg must be traced.
   */
  private Optional<SimulatedLeg> untraced() {
    var setup = SetupCalls.gasOfAll(leg.calls(), mailbox.mailbox());
    var setupCalls = setup.size();
    var delegates = leg.calls().stream().anyMatch(call -> !call.authorizations().isEmpty());
    if (round.traced() || delegates || leg.size() > setupCalls + 1 || setupCalls > SetupCalls.MAX) {
      return Optional.empty();
    }
    var calls = new ArrayList<>(List.of(begin()));
    for (var index = 0; index < leg.size(); index++) {
      var gas = index < setupCalls ? setup.get(index) : LegBudget.GAS_LIMITS - sum(setup);
      if (!(validity(index, gas) instanceof Valid(var call))) {
        return Optional.empty();
      }
      calls.add(call);
    }
    return block
        .runUntraced(calls)
        .filter(all -> !all.getFirst().summary().failed())
        .filter(all ->
            IntStream.range(0, setupCalls).allMatch(i -> hadAmpleGas(all.get(i + 1), setup.get(i))))
        .flatMap(all -> readUntraced(calls, all));
  }

  /** Reads the results of {@code begin} and the leg. Returns empty if the leg must be traced. */
  private Optional<SimulatedLeg> readUntraced(List<Call> calls, List<ExecutedTransaction> all) {
    var ran = all.subList(1, all.size());
    var overBudget =
        LegResultReader.overBudget(ran.stream().map(ExecutedTransaction::summary).toList());
    if (overBudget.isPresent()) {
      return overBudget.map(LegSimulator::refused);
    }
    var result = newReader().readUntraced(ran);
    if (!(result instanceof SimulationResult.Succeeded)) {
      return Optional.of(new SimulatedLeg(result, List.of(), false));
    }
    var missingViews = CaughtReverts.returnedViewsIn(ran.getLast().summary());
    if (missingViews.isPresent() && !leg.calls().isEmpty()) {
      // The planner fetches these views, or else traces the leg before it believes the refusal.
      var refusal = withTransaction(missingViews.get(), ran.size() - 1);
      return Optional.of(new SimulatedLeg(new SimulationResult.Failed(refusal), List.of(), false));
    }
    var payments = new LegPayments(mailbox, calls.stream().skip(1).map(Call::sender).toList(), ran);
    if (payments.objection().isPresent()) {
      return payments.objection().map(LegSimulator::refused);
    }
    var withSpareGas = new ArrayList<>(calls);
    withSpareGas.subList(1, calls.size()).replaceAll(SpareGas.of(leg)::addTo);
    BiFunction<List<Call>, List<Long>, Optional<SimulatedLeg>> confirmed =
        (again, limits) ->
            SecondRun.of(block, mailbox, again, all, payments.receivers())
                .filter(second -> second.caughtIn().isEmpty())
                .map(second ->
                    succeeded(result, ran, payments.payees(second.code()), false, limits));
    return limitsToTry(ran)
        .flatMap(limits -> confirmed.apply(onTrial(calls, limits), limits))
        .or(() -> confirmed.apply(withSpareGas, List.of()));
  }

  /**
   * Returns the gas limit that a quote proposes for a call. A call needs more than it ends up
   * using, because of refunds (EIP-3529) and the 1/64 withheld from nested calls (EIP-150).
   */
  public static long gasLimitFor(long gasUsed, Bytes input) {
    return gasUsed * 3 / 2 + CallRouterContract.gasHeadroomOf(input);
  }

  /** Returns the gas limits that a quote would propose, if a call lacks one and they fit a leg. */
  private Optional<List<Long>> limitsToTry(List<ExecutedTransaction> ran) {
    var limits = new ArrayList<Long>();
    for (var call : leg.calls()) {
      var used = ran.get(limits.size()).summary().gasUsed();
      limits.add(call.gasLimit() == 0 ? gasLimitFor(used, call.data()) : call.gasLimit());
    }
    return leg.calls().stream().allMatch(it -> it.gasLimit() > 0) || spareBeside(limits) < 0
        ? Optional.empty()
        : Optional.of(limits);
  }

  private static long spareBeside(List<Long> limits) {
    return LegBudget.GAS_LIMITS - sum(limits) - limits.size() * XtBinding.ENTRY_GAS;
  }

  /**
   * Returns the calls for a second run that is also their gas trial. Each call has its limit in one
   * of the two runs, and ample gas in the other.
   */
  private List<Call> onTrial(List<Call> first, List<Long> limits) {
    var spare = new SpareGas(spareBeside(limits));
    var again = new ArrayList<>(List.of(first.getFirst()));
    for (var i = 0; i < limits.size(); i++) {
      var call = first.get(i + 1);
      again.add(
          leg.calls().get(i).gasLimit() == 0
              ? new Call(call.sender(), call.body().withGasLimit(limits.get(i)))
              : spare.addTo(call));
    }
    return again;
  }

  private LegResultReader newReader() {
    return new LegResultReader(mailbox, round.inbox().size(), this::withTransaction);
  }

  private static boolean hadAmpleGas(ExecutedTransaction setupCall, long gas) {
    return !setupCall.summary().failed() && setupCall.summary().gasUsed() < gas / 2;
  }

  private static long sum(List<Long> gas) {
    return gas.stream().mapToLong(Long::longValue).sum();
  }

  /**
   * Simulates the leg's transactions one at a time, up to the first that fails. Call it once.
   *
   * @param afterEach runs after each transaction that stays within the leg's limits on gas, calls
   *     and bytes, and may use {@link BlockSimulation#traceLast}
   */
  public SimulatedLeg traced(Runnable afterEach) {
    var closed = openMailbox();
    if (closed.isPresent()) {
      return refused(closed.get());
    }
    var executed = new ArrayList<TracedTransaction>();
    var caught = Optional.<Caught>empty();
    for (var index = 0; index < leg.size(); index++) {
      var refusal = execute(index, executed);
      if (refusal.isPresent()) {
        return refused(refusal.get());
      }
      afterEach.run();
      if (caught.isEmpty()) {
        var position = index;
        caught =
            caughtReverts
                .objectionToLast(tracedCalls.getLast(), executed.getLast(), SpareGas.of(leg))
                .map(it -> new Caught(position, it));
      }
      if (executed.getLast().summary().failed()) {
        break;
      }
    }
    return readTraced(executed, caught);
  }

  /**
   * Reads the results of the leg's traced transactions.
   *
   * @param caught the first transaction that has caught a failure
   */
  private SimulatedLeg readTraced(List<TracedTransaction> executed, Optional<Caught> caught) {
    var reader = newReader();
    var result = reader.read(executed);
    var stop = reader.stoppedAt();
    if (caught.isPresent() && caught.get().index() < stop) {
      return refused(withTransaction(caught.get().refusal(), caught.get().index()));
    }
    if (!(result instanceof SimulationResult.Succeeded)) {
      // A missing view comes first, because the rest of the transaction has run without its result.
      return caughtReverts
          .hiddenViewIn(executed.get(stop))
          .map(refusal -> refused(withTransaction(refusal, stop)))
          .orElseGet(() -> new SimulatedLeg(result, List.of(), true));
    }
    var payments =
        new LegPayments(mailbox, tracedCalls.stream().map(Call::sender).toList(), executed);
    return payments
        .objection()
        .map(LegSimulator::refused)
        .orElseGet(() ->
            succeeded(
                result, executed, payments.payees(codeOf(payments.receivers())), true, List.of()));
  }

  /** Returns the start of the accounts' code after the traced transactions. */
  private Map<Address, Bytes> codeOf(List<Address> accounts) {
    if (accounts.isEmpty()) {
      return Map.of();
    }
    var lookup =
        block
            .runUntraced(List.of(CodeLookup.call(accounts)), CodeLookup.CODE)
            .orElseThrow(
                () -> JsonRpcException.internal("the client does not read the receivers' code"));
    return CodeLookup.read(accounts, lookup.getFirst().summary().output());
  }

  private Optional<VoteRefusal> openMailbox() {
    return switch (block.run(begin())) {
      case BlockSimulation.Invalid(var reason) ->
          Optional.of(new VoteRefusal(MAILBOX_FAILED, reason));
      case BlockSimulation.Ran(var ran) ->
          ran.summary().failure().map(_ -> ran.summary().refusal(MAILBOX_FAILED));
    };
  }

  private Call begin() {
    var nameless = new XtId(Hash32.ZERO);
    return begin(leg.block(), mailbox.mailbox(), nameless, round.partners(), round.inbox());
  }

  static Call begin(
      AnnouncedBlock block,
      Address mailbox,
      XtId xt,
      SortedSet<ChainId> partners,
      List<MailboxMessage> inbox) {
    var input = MailboxContract.begin(block.number(), xt, partners, inbox);
    var gas = CoordinatorCost.beginGasLimit(partners.size(), inbox);
    // The mailbox requires the coordinator to pay a non-zero gas price. Execution clients may
    // simulate with a base fee of zero, so offer the whole price as the tip.
    var price = CoordinatorCost.gasPrice(block.baseFee());
    return new Call(block.coordinator(), Transaction.call(0, gas, price, price, mailbox, input));
  }

  /**
   * Simulates one of the leg's transactions and records its trace, or returns why it is invalid.
   */
  private Optional<VoteRefusal> execute(int index, List<TracedTransaction> executed) {
    if (!leg.calls().isEmpty()) {
      // The client charges the gas of an authorization, but skips one whose nonce is not next.
      for (var each : leg.calls().get(index).authorizations()) {
        each.authorityOn(round.chain()).ifPresent(account -> block.setCode(account, each.code()));
      }
    }
    return switch (validity(index, LegBudget.GAS_LIMITS)) {
      case Refused(var refusal) -> Optional.of(withTransaction(refusal, index));
      case Valid(var call) ->
          switch (block.run(call)) {
            case BlockSimulation.Invalid(var reason) ->
                Optional.of(withTransaction(invalid(reason).refusal(), index));
            case BlockSimulation.Ran(var transaction) -> {
              executed.add(transaction);
              tracedCalls.add(call);
              yield LegResultReader.overBudget(
                  executed.stream().map(TracedTransaction::summary).toList());
            }
          };
    };
  }

  /**
   * Checks one of the leg's transactions. An unsigned call without a gas limit gets the default.
   */
  private Validity validity(int index, long defaultGas) {
    if (!leg.calls().isEmpty()) {
      var call = leg.calls().get(index);
      var gas = call.gasLimit() == 0 ? defaultGas : call.gasLimit();
      var type = Transaction.Type.DYNAMIC_FEE;
      return funded(
          call.from(),
          new Transaction(
                  type, 0, gas, Wei.ZERO, Wei.ZERO, call.to(), call.value(), call.data(), List.of())
              .withAuthorizations(call.authorizations()),
          Wei.ZERO);
    }
    return switch (new TransactionDecoder(round.chain()).decode(leg.transactions().get(index))) {
      case TransactionDecoding.Refused refused -> invalid(refused.message());
      case TransactionDecoding.Decoded(var signed) -> validated(signed);
    };
  }

  /**
   * Checks a transaction's nonce, fee and funds, because the execution client skips the nonce and
   * fee checks in a simulation. Failures use geth's error messages.
   */
  private Validity validated(SignedTransaction signed) {
    var sender = signed.sender();
    var body = signed.body();
    var next = block.nonce(sender);
    var nonces = "address %s, tx: %s state: %s".formatted(sender, body.nonce(), next);
    if (body.nonce() > next) {
      return new Refused(new VoteRefusal(NONCE_TOO_HIGH, "nonce too high: " + nonces));
    }
    if (body.nonce() < next) {
      return invalid("nonce too low: " + nonces);
    }
    return checkFees(body, leg.block().baseFee())
        .<Validity>map(Refused::new)
        .orElseGet(() -> funded(sender, body, l1FeesUpTo(signed)));
  }

  static Optional<VoteRefusal> checkFees(Transaction body, Wei baseFee) {
    if (body.tipCap().compareTo(body.feeCap()) > 0) {
      return Optional.of(invalid("max priority fee per gas higher than max fee per gas").refusal());
    }
    return body.feeCap().compareTo(baseFee) < 0
        ? Optional.of(
            new VoteRefusal(
                VoteRefusal.Cause.TIPS_TOO_LOW,
                "max fee per gas less than block base fee: " + baseFee))
        : Optional.empty();
  }

  /**
   * Sums the L1 fees of a transaction and its sender's earlier ones in the leg. The execution
   * client does not charge these fees in a simulation.
   */
  private Wei l1FeesUpTo(SignedTransaction signed) {
    validated.add(signed);
    return validated.stream()
        .filter(it -> it.sender().equals(signed.sender()))
        .map(leg.block().l1Fees()::atMost)
        .reduce(Wei.ZERO, Wei::plus);
  }

  private Validity funded(Address sender, Transaction body, Wei l1Fees) {
    var cost = body.maxCost().plus(l1Fees).amount();
    var balance = cost.signum() == 0 ? cost : block.balance(sender);
    if (balance.compareTo(cost) < 0) {
      return invalid(
          "insufficient funds for gas * price + value%s: address %s have %s want %s"
              .formatted(l1Fees.equals(Wei.ZERO) ? "" : " + L1 fee", sender, balance, cost));
    }
    return new Valid(new Call(sender, body));
  }

  /** Completes the result of a leg whose transactions have succeeded, and checks its tips. */
  private SimulatedLeg succeeded(
      SimulationResult result,
      List<? extends ExecutedTransaction> executed,
      Payees payees,
      boolean isTraced,
      List<Long> triedGas) {
    var unpaid =
        checkTips(leg.block(), round.partners(), round.inbox(), leg.transactions(), executed);
    if (unpaid.isPresent()) {
      return new SimulatedLeg(new SimulationResult.Failed(unpaid.get()), List.of(), isTraced);
    }
    var capacity = new ResultBudget(SimulatedLeg.RESULT_BYTES);
    var results = new ArrayList<CallResult>();
    for (var each : executed) {
      var summary = each.summary();
      var usedMailbox = !mailbox.accessesOf(each.logs()).isEmpty();
      results.add(
          CallResult.within(
              capacity, summary.gasUsed(), usedMailbox, summary.output(), each.logs()));
    }
    return new SimulatedLeg(result, results, isTraced, LogsDigest.UNKNOWN, payees, triedGas);
  }

  /**
   * Checks that a successful leg's priority fees cover what the coordinator pays for its mailbox
   * transactions. A simulation of unsigned calls skips this check.
   */
  static Optional<VoteRefusal> checkTips(
      AnnouncedBlock prices,
      SortedSet<ChainId> partners,
      List<MailboxMessage> inbox,
      List<Bytes> signed,
      List<? extends ExecutedTransaction> executed) {
    if (!prices.policy().requiresTips() || signed.isEmpty()) {
      return Optional.empty();
    }
    var gasUsed = executed.stream().map(each -> each.summary().gasUsed()).toList();
    return CoordinatorCost.checkTips(
        partners.size(), inbox, signed, gasUsed, prices.baseFee(), prices.l1Fees());
  }

  /** Adds the failing transaction's index and hash (zero if unsigned) to an abort reason. */
  private VoteRefusal withTransaction(VoteRefusal refusal, int index) {
    return leg.calls().isEmpty()
        ? refusal.withTransaction(index, leg.transactions().get(index))
        : refusal.withTransaction(new VoteRefusal.LegTransaction(index, Hash32.ZERO));
  }

  private static Refused invalid(String reason) {
    return new Refused(new VoteRefusal(INVALID_TRANSACTION, reason));
  }

  /** Returns the result for a rejected leg, marked as traced so that nobody simulates it again. */
  static SimulatedLeg refused(VoteRefusal refusal) {
    return new SimulatedLeg(new SimulationResult.Failed(refusal), List.of(), true);
  }
}
