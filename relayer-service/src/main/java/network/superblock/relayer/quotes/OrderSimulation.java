package network.superblock.relayer.quotes;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PredictedResult;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtReason;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.ReasonText;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.MessageChecks;
import network.superblock.relayer.domain.terms.OrderCost;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.orders.BridgeTransfer;
import network.superblock.relayer.orders.OrderGas;
import network.superblock.relayer.xts.QueueClient;
import network.superblock.relayer.xts.XtCosts;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an order for its quote. An on-chain order is opened and filled for real. {@code Orders}
 * would reject a signed order without its signature, so that is simulated step by step. Blocks.
 *
 * @param sender sends the fill and the other rollups' legs. The user must not, because senders pass
 *     as valid receivers
 */
record OrderSimulation(
    QuoteCalls calls,
    String caller,
    Address sender,
    Address feeRecipient,
    Instant now,
    QueueClient queue,
    RollupNodes nodes,
    OrderReads reads) {

  /** The result of a simulation. */
  sealed interface Outcome {}

  record Fails(XtReason reason) implements Outcome {}

  /**
   * The prediction for an order that would commit.
   *
   * @param proceeds the executor's balance of the fee token after the app's call, if it was read
   * @param steps the calls that stand in for a signed order; none if {@code Orders} has run it
   * @param dependsOnFee whether the order could fail or return something else with another fee
   */
  record Succeeds(
      OrderCost cost,
      Bytes returnData,
      Optional<BigInteger> proceeds,
      List<UnsignedCall> steps,
      List<PreparedLeg> legs,
      boolean dependsOnFee,
      @Nullable XtQuote quote)
      implements Outcome {}

  private record Run(List<UnsignedCall> calls, PreparedXt prepared) {}

  /** Simulates the order with a fee. The first run needs only a nominal one. */
  Outcome run(BigInteger fee) {
    // No step can read a balance of ether, and signed orders run as on-chain ones do.
    return order().opensOnchain() || involvesEther(order()) ? openAndFill(fee) : steps(fee);
  }

  /** Returns why an order must not be authorized, although it has succeeded with this fee. */
  Optional<XtReason> objectionTo(Succeeds result, BigInteger fee) {
    return missedMinimum(result, fee).or(() -> succeedsAlone(fee));
  }

  /**
   * Objects to an on-chain order that anybody could fill with an ordinary transaction. A minimum on
   * another rollup prevents that, because {@code Orders} itself then uses the mailbox.
   */
  private Optional<XtReason> succeedsAlone(BigInteger fee) {
    var chain = order().chainId();
    if (!order().opensOnchain()
        || calls.hasRemoteMinimum()
        || !reads.lastSucceeds(
            chain, order().user(), openAndFill(fee, /* resetsAllowance= */ true))) {
      return Optional.empty();
    }
    var detail =
        MessageChecks.CAUGHT
            + ", so anybody could fill the order outside an xT; give it a minimum on another rollup";
    return Optional.of(failureOn(chain, detail, Bytes.EMPTY));
  }

  /** Returns a reason like the queue's for a failure that only the relayer has found. */
  static XtReason failureOn(ChainId chain, String detail, Bytes revertData) {
    var refusal = new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, detail);
    return new XtReason(
        XtReason.Kind.VOTED_DOWN,
        ReasonText.of(new AbortReason.VotedDown(chain, refusal)),
        List.of(chain),
        refusal.cause(),
        refusal.detail(),
        null,
        revertData.isEmpty() ? null : revertData,
        null,
        null,
        null,
        null,
        null);
  }

  private Optional<XtReason> missedMinimum(Succeeds result, BigInteger fee) {
    return calls
        .minimum()
        .filter(_ -> !result.steps().isEmpty())
        .map(minimum -> new MinimumCheck(calls, minimum, sender))
        .flatMap(check ->
            result.proceeds().isPresent()
                ? check.objectionTo(result.proceeds().get().subtract(fee))
                : check.objectionTo(result.steps(), result.legs(), this::simulateLegs));
  }

  static boolean involvesEther(UnsignedOrder order) {
    return order.token().equals(Address.ZERO) || order.feeToken().equals(Address.ZERO);
  }

  private UnsignedOrder order() {
    return calls.order();
  }

  private List<UnsignedCall> openAndFill(BigInteger fee, boolean resetsAllowance) {
    var deadline = now.plus(Duration.ofDays(1));
    return calls.openAndFill(fee, deadline, sender, feeRecipient, resetsAllowance);
  }

  private Outcome openAndFill(BigInteger fee) {
    var prepared =
        simulate(
                resets -> openAndFill(fee, resets),
                Optional.of(calls.contracts().orders())
                    .filter(_ -> !order().token().equals(Address.ZERO)))
            .prepared();
    if (!prepared.wouldCommit()) {
      return new Fails(requireNonNull(prepared.reason()));
    }
    var legs = requireNonNull(prepared.legs());
    var results = legs.getFirst().results().reversed();
    var fill = Stream.concat(Stream.of(lastAlone(legs.getFirst())), legs.stream().skip(1)).toList();
    return new Succeeds(
        costOf(
            fill,
            order().opensOnchain() ? OrderGas.AFTER_FILL : gasOfSignedOrder(),
            calls.hasRemoteMinimum() ? 0 : OrderGas.ELSEWHERE),
        bytesIn(results.getFirst().returnData()),
        Optional.empty(),
        List.of(),
        legs,
        order().proceedsToken() != null
            || (fee.signum() > 0 && taxOn(calls.input(fee)).signum() > 0),
        null);
  }

  /** Returns a leg with only its last transaction, which then pays the tips of the whole leg. */
  private static PreparedLeg lastAlone(PreparedLeg leg) {
    var last = leg.transactions().getLast();
    var result = leg.results().getLast();
    var gas = leg.results().stream().mapToLong(PredictedResult::gasUsed).sum();
    var tip = Math.ceilDiv(Math.multiplyExact(last.maxPriorityFeePerGas(), gas), result.gasUsed());
    var alone =
        new PreparedXt.PreparedTransaction(
            last.chainId(),
            last.from(),
            last.to(),
            last.value(),
            last.data(),
            last.nonce(),
            last.gas(),
            last.gasLimit(),
            last.maxFeePerGas() - last.maxPriorityFeePerGas() + tip,
            tip,
            last.accessList(),
            last.authorizationList());
    return new PreparedLeg(leg.chainId(), List.of(alone), List.of(result));
  }

  private Outcome steps(BigInteger fee) {
    // If the fee comes on top, transfer at least one unit, as some tokens revert on zero transfers.
    var taken = order().amount().max(calls.input(fee).min(BigInteger.ONE));
    var run = steps(taken, order().data());
    // A tax makes the executor's step fail, but a user who calls the bridge may have more tokens.
    var mayBeTaxed = !run.prepared().wouldCommit() || calls.isUsersOwn();
    var lowered = mayBeTaxed ? loweredToWhatArrives(fee) : Optional.<Bytes>empty();
    if (lowered.isPresent()) {
      run = steps(taken, lowered.get());
    }
    var prepared = run.prepared();
    if (!prepared.wouldCommit()) {
      return new Fails(requireNonNull(prepared.reason()));
    }
    var legs = requireNonNull(prepared.legs());
    var results = legs.getFirst().results().reversed();
    var hasProceeds = order().proceedsToken() != null;
    return new Succeeds(
        costOf(legs, gasOfSignedOrder(), OrderGas.ELSEWHERE),
        results.get(hasProceeds ? 1 : 0).returnData(),
        Optional.of(results.getFirst().returnData())
            .filter(_ -> hasProceeds)
            .map(it -> wordAt(0, it)),
        run.calls(),
        legs,
        lowered.isPresent() && !hasProceeds,
        prepared.quote());
  }

  private Run steps(BigInteger taken, Bytes data) {
    return simulate(
        resets -> calls.steps(taken, data, resets),
        Optional.of(order().app()).filter(_ -> calls.isUsersOwn()));
  }

  /**
   * Returns the bridge's calldata with the amount that is left after the token's tax, if that is
   * less. The bridge lowers the amount itself, but only inside a running order.
   */
  private Optional<Bytes> loweredToWhatArrives(BigInteger fee) {
    var offered = order().amount();
    return BridgeTransfer.of(order().data())
        .filter(_ -> calls.callsBridge() && calls.contracts().hasOnchainOrders())
        .filter(transfer -> transfer.amount().compareTo(offered) <= 0)
        .flatMap(transfer ->
            Optional.of(offered.subtract(taxOn(calls.input(fee))).max(BigInteger.ZERO))
                .filter(left -> left.compareTo(transfer.amount()) < 0)
                .map(transfer::withAmount));
  }

  /** Measures how much of the input would not reach the executor. Some tokens log no tax. */
  private BigInteger taxOn(BigInteger input) {
    var order = order();
    return order.token().equals(Address.ZERO)
        ? BigInteger.ZERO
        : reads
            .arrivalOf(order.chainId(), order.token(), order.user(), calls.executor(), input)
            .map(arrived -> input.subtract(arrived).max(BigInteger.ZERO))
            .orElse(BigInteger.ZERO);
  }

  /**
   * Simulates calls. If they fail, and the user has an allowance for {@code spender}, it simulates
   * them again with a reset of that allowance.
   */
  private Run simulate(Function<Boolean, List<UnsignedCall>> withReset, Optional<Address> spender) {
    // Ask the queue before reading any rollup, so that a refusal for overload is cheap.
    var first = simulate(withReset.apply(false));
    return first.prepared().wouldCommit() || spender.filter(this::hasAllowance).isEmpty()
        ? first
        : simulate(withReset.apply(true));
  }

  private Run simulate(List<UnsignedCall> steps) {
    return new Run(steps, simulateLegs(List.of(new UnsignedLeg(order().chainId(), steps))));
  }

  private PreparedXt simulateLegs(List<UnsignedLeg> legs) {
    var xt = new UnsignedXt(legs, null, sender);
    return queue.call(it -> it.prepareFor(caller, /* checkFunds= */ false, xt));
  }

  private boolean hasAllowance(Address spender) {
    var allowance = TokenContract.allowance(order().user(), spender);
    return nodes.client(order().chainId()).read(order().token(), allowance).signum() > 0;
  }

  private long gasOfSignedOrder() {
    return OrderGas.AT_HOME + requireNonNullElse(order().signatureGas(), 0L) * 3 / 2;
  }

  private OrderCost costOf(List<PreparedLeg> legs, long atHome, long elsewhere) {
    var cost = XtCosts.of(legs);
    for (var leg : legs) {
      var isHome = leg.chainId().equals(order().chainId());
      cost = XtCosts.plus(cost, leg, 0, isHome ? atHome : elsewhere);
    }
    return cost;
  }

  /** Decodes the result of {@code fill}. Returns no bytes if the queue has left it out. */
  private static Bytes bytesIn(Bytes encoded) {
    var start = 2 * AbiWord.SIZE;
    if (encoded.size() < start) {
      return Bytes.EMPTY;
    }
    var size = wordAt(1, encoded).min(BigInteger.valueOf(encoded.size() - start));
    return encoded.slice(start, start + size.intValueExact());
  }

  private static BigInteger wordAt(int index, Bytes data) {
    var end = Math.min(data.size(), (index + 1) * AbiWord.SIZE);
    return new BigInteger(1, data.slice(index * AbiWord.SIZE, end).toArray());
  }
}
