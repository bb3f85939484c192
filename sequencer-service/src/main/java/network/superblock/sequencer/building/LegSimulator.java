package network.superblock.sequencer.building;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.INVALID_TRANSACTION;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.NONCE_TOO_HIGH;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.TracedTransaction;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.MailboxView;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulatedLeg;
import network.superblock.service.simulation.SimulatedLeg.Usage;

/**
 * Simulates one leg in the next block, with the rules and budgets of a trial. The coordinator signs
 * nothing for it, and the client stores nothing.
 */
public final class LegSimulator {

  /**
   * No transaction gets more gas. It is enough for any leg within its budget: refunds reach a fifth
   * of the gas (EIP-3529), and nested calls keep some back (EIP-150).
   */
  private static final long MOST_GAS = LegBudget.GAS_USED * 3 / 2;

  private final CoordinatorAccount coordinator;
  private final SimulateLegRequest leg;
  private final SortedSet<ChainId> partners;
  private final BlockAttributes attributes;
  private final Wei baseFee;
  private final BlockSimulation block;
  private final List<TracedTransaction> executed = new ArrayList<>();

  /** Prepares one simulation on top of {@code head}. */
  public LegSimulator(
      ExecutionClient client,
      CoordinatorAccount coordinator,
      BlockHeader head,
      BlockAttributes attributes,
      SimulateLegRequest leg) {
    this.coordinator = coordinator;
    this.leg = leg;
    this.partners = new TreeSet<>(leg.partners());
    partners.remove(coordinator.chain());
    this.attributes = attributes;
    this.block = client.simulation(head, attributes);
    this.baseFee = block.start().baseFee();
  }

  /** Returns the most gas that one execution of this leg can use in a simulation. */
  public static long mostGasOf(SimulateLegRequest leg) {
    return leg.calls().isEmpty()
        ? Math.min(LegBudget.gasLimitOf(leg.transactions()), MOST_GAS)
        : MOST_GAS;
  }

  /**
   * Runs the simulation. Call it once.
   *
   * @throws UnavailableException if the client does not answer, or the mailbox does not open
   */
  public SimulatedLeg run() {
    var refusal = toSize().or(this::execute);
    if (refusal.isPresent()) {
      return failed(refusal.get());
    }
    var mailbox = new MailboxView(coordinator.chain(), coordinator.mailbox());
    var read = new LegResultReader(mailbox, leg.inbox().size(), this::naming).read(executed);
    if (!(read.result() instanceof SimulationResult.Succeeded) || leg.transactions().isEmpty()) {
      return read.with(block.start().l1Fees());
    }
    var gasUsed = read.transactions().stream().map(Usage::gasUsed).toList();
    return coordinator
        .checkTips(partners.size(), leg.inbox(), leg.transactions(), gasUsed, block.start())
        .map(LegSimulator::failed)
        .orElse(read);
  }

  private Optional<VoteRefusal> toSize() {
    if (!InboxLimits.allow(leg.inbox())) {
      return Optional.of(new VoteRefusal(VoteRefusal.Cause.OVER_BUDGET, InboxLimits.TEXT));
    }
    var ofCalls = leg.calls().stream().mapToLong(it -> Math.min(it.gasLimit(), Integer.MAX_VALUE));
    return LegBudget.toGasLimits(LegBudget.gasLimitOf(leg.transactions()) + ofCalls.sum());
  }

  /** Executes the leg up to its first failed transaction. Returns what no block would allow. */
  private Optional<VoteRefusal> execute() {
    begin();
    for (var i = 0; i < leg.transactions().size() + leg.calls().size(); i++) {
      var index = i;
      var refusal =
          (leg.calls().isEmpty() ? executeSigned(i) : execute(leg.calls().get(i)))
              .map(it -> naming(it, index))
              .or(() ->
                  LegResultReader.overBudget(
                      executed.stream().map(TracedTransaction::summary).toList()));
      if (refusal.isPresent() || executed.getLast().summary().failed()) {
        return refusal;
      }
    }
    return Optional.empty();
  }

  private void begin() {
    var sender = coordinator.address();
    var input =
        MailboxContract.begin(attributes.number(), new XtId(Hash32.ZERO), partners, leg.inbox());
    var call =
        Transaction.call(
            block.nonce(sender),
            LegBudget.GAS_LIMITS,
            Wei.ZERO,
            Wei.ZERO,
            coordinator.mailbox(),
            input);
    var failure =
        switch (block.run(sender, call)) {
          case BlockSimulation.Invalid(var reason) -> Optional.of(reason);
          case BlockSimulation.Ran(var ran) ->
              ran.summary()
                  .failure()
                  .map(_ -> LegResultReader.mailboxFailed(ran.summary()).detail());
        };
    if (failure.isPresent()) {
      throw new UnavailableException("the mailbox did not open: " + failure.get());
    }
  }

  private Optional<VoteRefusal> executeSigned(int index) {
    return switch (new TransactionDecoder(coordinator.chain())
        .decode(leg.transactions().get(index))) {
      case TransactionDecoding.Refused refused -> invalid(refused.message());
      case TransactionDecoding.Decoded(var signed) ->
          toPlace(signed.sender(), signed.body()).or(() -> execute(signed.sender(), signed.body()));
    };
  }

  /** A block would check the nonce and the fee, but a call does not. The words are geth's. */
  private Optional<VoteRefusal> toPlace(Address sender, Transaction body) {
    var next = block.nonce(sender);
    var nonces = "address %s, tx: %s state: %s".formatted(sender, body.nonce(), next);
    if (body.nonce() > next) {
      return Optional.of(new VoteRefusal(NONCE_TOO_HIGH, "nonce too high: " + nonces));
    }
    if (body.nonce() < next) {
      return invalid("nonce too low: " + nonces);
    }
    if (body.tipCap().compareTo(body.feeCap()) > 0) {
      return invalid("max priority fee per gas higher than max fee per gas");
    }
    return body.feeCap().compareTo(baseFee) < 0
        ? invalid("max fee per gas less than block base fee: " + baseFee)
        : Optional.empty();
  }

  private Optional<VoteRefusal> execute(SimulateLegRequest.Call call) {
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            block.nonce(call.from()),
            call.gasLimit() == 0 ? MOST_GAS : call.gasLimit(),
            Wei.ZERO,
            Wei.ZERO,
            call.to(),
            call.value(),
            call.data(),
            List.of());
    return execute(call.from(), body);
  }

  private Optional<VoteRefusal> execute(Address sender, Transaction body) {
    var cost = body.maxCost().amount();
    var balance = cost.signum() == 0 ? cost : block.balance(sender);
    if (balance.compareTo(cost) < 0) {
      return invalid(
          "insufficient funds for gas * price + value: address %s have %s want %s"
              .formatted(sender, balance, body.maxCost()));
    }
    return switch (block.run(sender, body.withGasLimit(Math.min(body.gasLimit(), MOST_GAS)))) {
      case BlockSimulation.Invalid(var reason) -> invalid(reason);
      case BlockSimulation.Ran(var transaction) -> {
        executed.add(transaction);
        yield Optional.empty();
      }
    };
  }

  /** An unsigned call has no hash yet, so it gets the hash zero. */
  private VoteRefusal naming(VoteRefusal refusal, int index) {
    return leg.calls().isEmpty()
        ? refusal.withTransaction(index, leg.transactions().get(index))
        : refusal.withTransaction(new VoteRefusal.LegTransaction(index, Hash32.ZERO));
  }

  private static Optional<VoteRefusal> invalid(String reason) {
    return Optional.of(new VoteRefusal(INVALID_TRANSACTION, reason));
  }

  private static SimulatedLeg failed(VoteRefusal refusal) {
    return new SimulatedLeg(new SimulationResult.Failed(refusal), List.of());
  }
}
