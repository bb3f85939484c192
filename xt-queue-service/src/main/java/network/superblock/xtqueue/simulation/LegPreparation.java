package network.superblock.xtqueue.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.contracts.CallRouterContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.message.vote.ReasonText;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.AccountsJson;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.xtqueue.simulation.SimulationException.Kind;
import reactor.core.publisher.Mono;

/**
 * Finds the gas limits, fees and nonces of a leg whose calls have succeeded in a simulation. See
 * docs/apps/submit.md, "Prepare".
 */
final class LegPreparation {

  private static final int GAS_TRIALS = 4;

  /** The result of preparing a leg for signing: its transactions, or why it would fail. */
  sealed interface Outcome {}

  /** A leg's transactions, complete except for the binding, and their simulated results. */
  record Ready(
      List<XtBinding.Unsigned> transactions,
      List<SimulatedLeg.CallResult> results,
      List<Wei> l1Fees)
      implements Outcome {}

  record Refused(VoteRefusal refusal) implements Outcome {}

  /**
   * A sender's nonces, and its balance in wei.
   *
   * @param pending the next free nonce according to the sequencer
   * @param waiting the nonces, equal to or above that one, that queued xTs have reserved
   */
  record Sender(long pending, Set<Long> waiting, BigInteger balance) {}

  private final Simulation simulation;
  private final UnsignedLeg leg;
  private final Round round;
  private final SimulatedLeg first;
  private final Map<Account, Sender> known;
  private final boolean checksFunds;

  /**
   * Starts preparing a leg for signing, from its last simulation result.
   *
   * @param round the request that produced that result, used to simulate the leg again
   * @param known the nonces and balance of each of the leg's senders
   * @param checksFunds whether the senders must be able to pay for the gas
   */
  LegPreparation(
      Simulation simulation,
      UnsignedLeg leg,
      Round round,
      SimulatedLeg first,
      Map<Account, Sender> known,
      boolean checksFunds) {
    this.checksFunds = checksFunds;
    this.simulation = simulation;
    this.leg = leg;
    this.round = round;
    this.first = first;
    this.known = known;
  }

  /** Finds the leg's gas limits, fees and nonces, or fails with a {@link SimulationException}. */
  Mono<Outcome> run() {
    // Set each gas limit 50% above the gas used. A call needs more than it ends up using, because
    // of refunds (EIP-3529) and the 1/64 withheld from nested calls (EIP-150).
    var limits =
        indexes()
            .mapToLong(i ->
                call(i).gas() == null
                    ? used(first, i) * 3 / 2 + CallRouterContract.gasHeadroomOf(call(i).input())
                    : ownGas(call(i)))
            .toArray();
    // Reduce the calls' gas safety margins if their total would exceed the gas allowed per leg.
    for (var i = 0; i < limits.length; i++) {
      if (call(i).gas() == null) {
        limits[i] -= Math.clamp(withBindings(limits) - LegBudget.GAS_LIMITS, 0, used(first, i) / 4);
      }
    }
    return tryWith(limits, 1);
  }

  private static long withBindings(long[] limits) {
    return LongStream.of(limits).map(gas -> gas + XtBinding.ENTRY_GAS).sum();
  }

  private Mono<Outcome> tryWith(long[] limits, int trial) {
    var calls = indexes().mapToObj(i -> toSimulate(call(i), limits[i])).toList();
    return simulation
        .run(round, (again, block) -> SimulateLegRequest.unsigned(again, block, calls))
        .flatMap(response -> {
          var mayLackGas = shortOfGas(response);
          if (mayLackGas.isEmpty()) {
            return Mono.fromCallable(() -> fill(limits, response))
                .onErrorMap(
                    IllegalArgumentException.class,
                    _ ->
                        SimulationException.at(
                            leg.chainId(), Kind.SEQUENCER_DECLINED, "its response cannot be read"));
          }
          return trial < GAS_TRIALS && raise(limits, mayLackGas)
              ? tryWith(limits, trial + 1)
              : giveUp(response);
        });
  }

  private Mono<Outcome> giveUp(SimulatedLeg last) {
    if (last.result() instanceof SimulationResult.Failed(var refusal) && !refusal.isTransient()) {
      return Mono.just(new Refused(refusal));
    }
    return Mono.error(
        SimulationException.at(
            leg.chainId(),
            Kind.SEQUENCER_DECLINED,
            "the calls have another result on each run; try again, or name their gas"));
  }

  /**
   * Lists a leg's calls whose estimated gas limits may be too low, because the leg behaves
   * differently when simulated under those limits. A leg can succeed despite too little gas, since
   * a contract may catch a failed inner call.
   */
  private List<Integer> shortOfGas(SimulatedLeg response) {
    if (response.result() instanceof SimulationResult.Succeeded now
        && first.result() instanceof SimulationResult.Succeeded before
        && now.accesses().equals(before.accesses())) {

      return indexes()
          .filter(i -> Math.abs(used(response, i) - used(first, i)) > used(first, i) / 10)
          .boxed()
          .toList();
    }
    if (response.result() instanceof SimulationResult.Failed(var refusal)) {
      var named = refusal.transaction().map(VoteRefusal.LegTransaction::index);
      if (named.filter(index -> index < leg.calls().size()).isPresent()) {
        return List.of(named.get());
      }
    }
    return indexes().boxed().toList();
  }

  /** Raises these calls' gas limits up to fivefold. Returns false if none could be raised. */
  private boolean raise(long[] limits, List<Integer> mayLackGas) {
    var remaining = LegBudget.GAS_LIMITS - withBindings(limits);
    var open = mayLackGas.stream().filter(i -> call(i).gas() == null).toList();
    if (open.isEmpty() || remaining < open.size()) {
      return false;
    }
    for (var i : open) {
      limits[i] += Math.min(4 * limits[i], remaining / open.size());
    }
    return true;
  }

  /**
   * Turns a leg's unsigned calls into transactions with nonces, gas limits and fees, or rejects the
   * leg. Throws an IllegalArgumentException for out-of-range gas prices.
   */
  private Outcome fill(long[] limits, SimulatedLeg response) {
    var tooMuch = LegBudget.checkGasLimits(withBindings(limits));
    if (tooMuch.isPresent()) {
      return new Refused(tooMuch.get());
    }
    var block = simulation.blockOf(leg.chainId());
    var baseFee = number(block.baseFee().amount());
    var size =
        LegPolicy.Size.of(
            round.partners().size(),
            round.inbox(),
            withBindings(limits),
            indexes().map(this::signedSize));
    var policyViolation = block.policy().objectionTo(size, block.gasLimit());
    if (policyViolation.isPresent()) {
      throw SimulationException.at(
          leg.chainId(), Kind.SEQUENCER_DECLINED, ReasonText.of(policyViolation.get()));
    }
    // A leg's tips must repay the sequencer for delivering its messages. As a safety margin, choose
    // a tip per gas that is enough even if the leg uses only two thirds of its simulated gas.
    var leastGas = indexes().mapToLong(i -> used(first, i)).sum() * 2 / 3;
    var covering =
        CoordinatorCost.sufficientTip(
            round.partners().size(), round.inbox(), leastGas, Wei.of(baseFee + 1), block.l1Fees());
    var leastTip = number(covering.amount().max(block.policy().minTip().amount()));
    var nonces = nonces();
    var transactions = new ArrayList<XtBinding.Unsigned>();
    for (var i = 0; i < limits.length; i++) {
      var call = toSimulate(call(i), limits[i]);
      var own = requireNonNullElse(call(i).maxPriorityFeePerGas(), 0L);
      var tip = Math.max(own, leastTip);
      var body =
          new Transaction(
              Transaction.Type.DYNAMIC_FEE,
              nonces.get(i),
              limits[i] + XtBinding.ENTRY_GAS,
              Wei.of(number(BigInteger.valueOf(2 * baseFee + tip))),
              Wei.of(tip),
              call.to(),
              call.value(),
              call.data(),
              List.of());
      transactions.add(new XtBinding.Unsigned(leg.chainId(), call.from(), body));
    }
    var l1Fees =
        indexes()
            .mapToObj(
                i -> block.l1Fees().atMost(signedSize(i), transactions.get(i).body().gasLimit()))
            .toList();
    return (checksFunds ? unaffordable(transactions, l1Fees) : Optional.<VoteRefusal>empty())
        .<Outcome>map(Refused::new)
        .orElseGet(() -> new Ready(transactions, response.transactions(), l1Fees));
  }

  private int signedSize(int index) {
    return XtPreparer.ENVELOPE + call(index).input().size();
  }

  private List<Long> nonces() {
    var next = new HashMap<Address, Long>();
    var nonces = new ArrayList<Long>();
    for (var call : leg.calls()) {
      var sender = senderOf(call.from());
      long free = next.getOrDefault(call.from(), sender.pending());
      while (sender.waiting().contains(free)) {
        free++;
      }
      var nonce = requireNonNullElse(call.nonce(), free);
      next.put(call.from(), nonce + 1);
      nonces.add(nonce);
    }
    return nonces;
  }

  private Sender senderOf(Address address) {
    return requireNonNull(known.get(new Account(leg.chainId(), address)));
  }

  /** Reads a sender's nonce and balance as the execution client sees them, ignoring queued xTs. */
  static Sender readSender(JsonRpcClient sequencer, Address sender) {
    var response = sequencer.forward(AccountsJson.SENDER_METHOD, sender.toString());
    return new Sender(
        number(Hex.integer(Hex.required(response, "nonce"))),
        Set.of(),
        Hex.integer(Hex.required(response, "balance")));
  }

  static long pendingNonce(JsonRpcClient sequencer, Address sender) {
    return number(
        Hex.integer(sequencer.forward("eth_getTransactionCount", sender.toString(), "pending")));
  }

  /**
   * Returns a refusal if a sender cannot afford a leg's gas, or the value of its first transaction.
   * Later values are not counted, because an earlier transaction may supply that ether.
   */
  private Optional<VoteRefusal> unaffordable(
      List<XtBinding.Unsigned> transactions, List<Wei> l1Fees) {
    var needed = new HashMap<Address, Wei>();
    for (var i = 0; i < transactions.size(); i++) {
      var sender = transactions.get(i).sender();
      var body = transactions.get(i).body();
      var cost = i == 0 ? body.maxCost() : body.feeCap().times(body.gasLimit());
      var sum = needed.merge(sender, cost.plus(l1Fees.get(i)), Wei::plus);
      var balance = senderOf(sender).balance();
      if (balance.compareTo(sum.amount()) < 0) {
        var words =
            "insufficient funds: %s has %s wei and needs %s".formatted(sender, balance, sum);
        return Optional.of(
            new VoteRefusal(
                VoteRefusal.Cause.INVALID_TRANSACTION,
                words,
                Optional.of(new VoteRefusal.LegTransaction(i, Hash32.ZERO)),
                Bytes.EMPTY,
                Optional.empty(),
                Wei.ZERO));
      }
    }
    return Optional.empty();
  }

  private static long number(BigInteger value) {
    if (value.signum() < 0 || value.compareTo(BigInteger.valueOf(UnsignedXt.MAX_NUMBER)) > 0) {
      throw new IllegalArgumentException("a nonce or a fee is out of range");
    }
    return value.longValue();
  }

  private static long used(SimulatedLeg response, int index) {
    return response.transactions().get(index).gasUsed();
  }

  private UnsignedCall call(int index) {
    return leg.calls().get(index);
  }

  private IntStream indexes() {
    return IntStream.range(0, leg.calls().size());
  }

  /**
   * Converts a user's unsigned call to a simulation request. Simulations omit the xT's binding, so
   * {@code gasLimit} must exclude the gas for it.
   */
  static SimulateLegRequest.Call toSimulate(UnsignedCall call, long gasLimit) {
    return new SimulateLegRequest.Call(
        call.from(), Optional.ofNullable(call.to()), call.wei(), call.input(), gasLimit);
  }

  /**
   * Returns the gas that a call may use for execution: its gas limit minus the cost of attaching
   * the xT's binding. Returns 0 if the user set no gas limit.
   */
  static long ownGas(UnsignedCall call) {
    return call.gas() == null ? 0 : call.gas() - XtBinding.ENTRY_GAS;
  }
}
