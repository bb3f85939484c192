package network.superblock.xtqueue.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.message.vote.ReasonText;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.service.simulation.AccountsJson;
import network.superblock.xtqueue.simulation.SimulationException.Kind;

/**
 * Gives a measured leg its fees and nonces, and checks that its senders can pay. See
 * docs/apps/submit.md, "Prepare".
 */
final class LegPricing {

  /** The result of pricing a leg: its transactions, or why it would fail. */
  sealed interface Outcome {}

  /** A leg's transactions, complete except for the binding, and their predicted results. */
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

  private final MeasuredLeg measured;
  private final List<UnsignedCall> calls;
  private final Map<Account, Sender> known;
  private final long bid;

  /**
   * Starts pricing a leg, given the nonces and the balance of each of its signers.
   *
   * @param bid the least tip of a call that names none
   */
  LegPricing(MeasuredLeg measured, Map<Account, Sender> known, long bid) {
    this.measured = measured;
    this.calls = measured.leg().calls();
    this.known = known;
    this.bid = bid;
  }

  /**
   * Returns the lowest tip that an xT's calls name, or zero. The other calls get it too, because an
   * xT ranks by its lowest tip.
   */
  static long bidOf(List<MeasuredLeg> legs) {
    return legs.stream()
        .flatMap(it -> it.leg().calls().stream())
        .flatMap(call -> Stream.ofNullable(call.maxPriorityFeePerGas()))
        .min(Comparator.naturalOrder())
        .orElse(0L);
  }

  /** Lists the accounts whose nonces a call uses: its sender, then its authorizations' signers. */
  static List<Address> signersOf(ChainId chain, UnsignedCall call) {
    var authorities = call.authorizations().stream().map(it -> it.authorityOn(chain).orElseThrow());
    return Stream.concat(Stream.of(call.from()), authorities).toList();
  }

  /**
   * Turns the leg's calls into transactions, or rejects the leg. Throws a {@link
   * SimulationException} if the rollup would not take it now.
   *
   * @param checksFunds whether the senders must be able to pay for the gas
   */
  Outcome run(boolean checksFunds) {
    var nonces = new ArrayList<Long>();
    var refusal = LegBudget.checkGasLimits(totalGas()).or(() -> assignNonces(nonces));
    if (refusal.isPresent()) {
      return new Refused(refusal.get());
    }
    requirePolicy();
    var transactions = transactions(nonces);
    var l1Fees =
        indexes()
            .mapToObj(i -> measured.block().l1Fees().atMost(signedSize(i), gasLimit(i)))
            .toList();
    return (checksFunds ? unaffordable(transactions, l1Fees) : Optional.<VoteRefusal>empty())
        .<Outcome>map(Refused::new)
        .orElseGet(() -> new Ready(transactions, measured.results(), l1Fees));
  }

  private void requirePolicy() {
    var round = measured.round();
    var size =
        LegPolicy.Size.of(
            round.partners().size(), round.inbox(), totalGas(), indexes().map(this::signedSize));
    var violation = measured.block().policy().objectionTo(size, measured.block().gasLimit());
    if (violation.isPresent()) {
      throw declined(ReasonText.of(violation.get()));
    }
  }

  private List<XtBinding.Unsigned> transactions(List<Long> nonces) {
    var block = measured.block();
    var baseFee = price(block.baseFee().amount());
    // A leg's tips must repay the sequencer for delivering its messages.
    var covering =
        CoordinatorCost.sufficientTip(
            measured.round().partners().size(),
            measured.round().inbox(),
            measured.leastGas(),
            Wei.of(baseFee + 1),
            block.l1Fees());
    var leastTip = price(covering.amount().max(block.policy().minTip().amount()));
    var transactions = new ArrayList<XtBinding.Unsigned>();
    for (var i = 0; i < calls.size(); i++) {
      var call = calls.get(i);
      var tip = Math.max(requireNonNullElse(call.maxPriorityFeePerGas(), bid), leastTip);
      var body =
          new Transaction(
                  Transaction.Type.DYNAMIC_FEE,
                  nonces.get(i),
                  gasLimit(i),
                  Wei.of(price(BigInteger.valueOf(2 * baseFee + tip))),
                  Wei.of(tip),
                  Optional.ofNullable(call.to()),
                  call.wei(),
                  call.input(),
                  List.of())
              .withAuthorizations(call.authorizations());
      transactions.add(new XtBinding.Unsigned(measured.chain(), call.from(), body));
    }
    return transactions;
  }

  /**
   * Adds each call's nonce to a list: its sender's lowest free one and those after it, unless the
   * call names its own. Returns a refusal if an account's nonces are not consecutive, or if they
   * run into those of a waiting xT. Only a sender that names a nonce may replace an xT.
   */
  private Optional<VoteRefusal> assignNonces(List<Long> nonces) {
    var last = new HashMap<Address, Long>();
    var naming = calls.stream().filter(it -> it.nonce() != null).map(UnsignedCall::from).toList();
    for (var i = 0; i < calls.size(); i++) {
      var call = calls.get(i);
      var signers = signersOf(measured.chain(), call);
      for (var j = 0; j < signers.size(); j++) {
        var signer = signers.get(j);
        var before = last.get(signer);
        var next = before == null ? firstFreeNonce(signer) : before + 1;
        long nonce =
            j == 0
                ? requireNonNullElse(call.nonce(), next)
                : call.authorizations().get(j - 1).nonce();
        if (j > 0 && nonce != next) {
          return invalid(
              i,
              "the authorization of %s has nonce %d, so the rollup would skip it; sign it with nonce %d"
                  .formatted(signer, nonce, next));
        }
        if (before != null && nonce != next) {
          return invalid(
              i,
              "%s follows nonce %d with %d; a leg needs consecutive nonces"
                  .formatted(signer, before, nonce));
        }
        if (!naming.contains(signer) && senderOf(signer).waiting().contains(nonce)) {
          return invalid(
              i,
              ("nonce %d of %s belongs to an xT that waits behind a gap too small for these calls;"
                      + " cancel that xT, or fill the gap from nonce %d")
                  .formatted(nonce, signer, firstFreeNonce(signer)));
        }
        last.put(signer, nonce);
        if (j == 0) {
          nonces.add(nonce);
        }
      }
    }
    return Optional.empty();
  }

  private long firstFreeNonce(Address address) {
    var sender = senderOf(address);
    var free = sender.pending();
    while (sender.waiting().contains(free)) {
      free++;
    }
    return free;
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
        return invalid(
            i, "insufficient funds: %s has %s wei and needs %s".formatted(sender, balance, sum));
      }
    }
    return Optional.empty();
  }

  private static Optional<VoteRefusal> invalid(int index, String why) {
    return Optional.of(
        new VoteRefusal(
            VoteRefusal.Cause.INVALID_TRANSACTION,
            why,
            Optional.of(new VoteRefusal.LegTransaction(index, Hash32.ZERO)),
            Bytes.EMPTY,
            Optional.empty(),
            Wei.ZERO));
  }

  /** Reads a sender's nonce and balance as the execution client sees them, ignoring queued xTs. */
  static Sender readSender(JsonRpcClient sequencer, Address sender) {
    var response = sequencer.forward(AccountsJson.SENDER_METHOD, sender.toString());
    return new Sender(
        nonce(Hex.integer(Hex.required(response, "nonce"))),
        Set.of(),
        Hex.integer(Hex.required(response, "balance")));
  }

  static long pendingNonce(JsonRpcClient sequencer, Address sender) {
    return nonce(
        Hex.integer(sequencer.forward("eth_getTransactionCount", sender.toString(), "pending")));
  }

  private static long nonce(BigInteger value) {
    if (!isInRange(value)) {
      throw new IllegalArgumentException("a nonce is out of range");
    }
    return value.longValue();
  }

  private long price(BigInteger value) {
    if (!isInRange(value)) {
      throw declined("its response cannot be read");
    }
    return value.longValue();
  }

  private static boolean isInRange(BigInteger value) {
    return value.signum() >= 0 && value.compareTo(BigInteger.valueOf(UnsignedXt.MAX_NUMBER)) <= 0;
  }

  private SimulationException declined(String why) {
    return SimulationException.at(measured.chain(), Kind.SEQUENCER_DECLINED, why);
  }

  private Sender senderOf(Address address) {
    return requireNonNull(known.get(new Account(measured.chain(), address)));
  }

  private long gasLimit(int index) {
    return measured.limits().get(index) + XtBinding.ENTRY_GAS;
  }

  private long totalGas() {
    return indexes().mapToLong(this::gasLimit).sum();
  }

  private int signedSize(int index) {
    return XtPreparer.signedSizeOf(calls.get(index));
  }

  private IntStream indexes() {
    return IntStream.range(0, calls.size());
  }
}
