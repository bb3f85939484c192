package network.superblock.relayer;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static network.superblock.service.jsonrpc.JsonRpcMethods.parsed;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Revert;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.binding.SponsoredTxForm;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.MessageChecks;
import network.superblock.relayer.KeyPool.Borrower;
import network.superblock.relayer.domain.Relay;
import network.superblock.relayer.domain.RelayEvent;
import network.superblock.relayer.domain.RelayLifecycle;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/**
 * Quotes cross-rollup calls, and wraps sponsored transactions in xTs within the operator's budget.
 * Methods block, and reject with a {@link JsonRpcException} for the wallet. Thread-safe.
 */
@Component
final class Sponsor {

  /** The JSON-RPC error code for a revert, whose data wallets decode. */
  private static final int REVERTED = 3;

  private static final Logger log = LoggerFactory.getLogger(Sponsor.class);

  /** A sponsored transaction that is stored with its new xT. */
  record Wrapped(Relay relay, Outbox.SignedXt xt) {}

  private final Semaphore permits = new Semaphore(WalletRpc.CONCURRENCY / 2);
  private final SponsorProperties sponsored;
  private final OrderTerms terms;
  private final Address mailbox;
  private final KeyPool keys;
  private final KeyFunds funds;
  private final Outbox outbox;
  private final RollupNodes nodes;
  private final SuperblockClient network;
  private final InstantSource clock;
  private final MeterRegistry meters;
  private final RecentEstimates estimates;

  Sponsor(
      SponsorProperties sponsored,
      RelayerProperties settings,
      KeyPool keys,
      KeyFunds funds,
      Outbox outbox,
      RollupNodes nodes,
      SuperblockClient network,
      InstantSource clock,
      MeterRegistry meters) {
    this.sponsored = sponsored;
    this.terms = new OrderTerms(settings);
    this.mailbox = settings.mailbox();
    this.keys = keys;
    this.funds = funds;
    this.outbox = outbox;
    this.nodes = nodes;
    this.network = network;
    this.clock = clock;
    this.meters = meters;
    this.estimates = new RecentEstimates(clock);
  }

  /**
   * Runs the part of a wallet's call that needs the queue or Postgres. It may use only half of the
   * wallets' concurrency, so that an outage of either cannot block ordinary JSON-RPC calls.
   */
  <T> T limited(Supplier<T> work) {
    if (!permits.tryAcquire()) {
      throw JsonRpcException.limitExceeded(
          "too many cross-rollup calls are in progress; try again");
    }
    try {
      return work.get();
    } catch (DataAccessException | UnavailableException e) {
      log.debug("a wallet's call failed: {}", Failures.describe(e));
      throw JsonRpcException.limitExceeded("the relayer's database does not respond; try again");
    } finally {
      permits.release();
    }
  }

  /** Runs work without a result as {@link #limited} does. */
  void runLimited(Runnable work) {
    var _ =
        limited(() -> {
          work.run();
          return true;
        });
  }

  /**
   * Simulates a cross-rollup call, and returns the results of its xT's legs. The call ends the
   * first leg. Returns empty if the call reaches no other rollup on the newest state.
   */
  Optional<List<PreparedLeg>> quote(String caller, ChainId home, UnsignedCall call) {
    return limited(() -> ask(() -> network.xts().predictFor(caller, xtOf(home, call))))
        .map(PreparedXt::legs);
  }

  /**
   * Returns a gas limit for a cross-rollup call, or empty as {@link #quote} does. If the caller
   * sends the call right away, it is not simulated again.
   */
  Optional<Long> estimate(String caller, ChainId home, UnsignedCall call) {
    var calls = xtOf(home, call);
    return limited(
            () -> ask(() -> network.xts().prepareFor(caller, /* checkFunds= */ false, calls)))
        .map(prepared -> {
          var gas = gasOf(requireNonNull(prepared.legs())).estimate();
          Optional.ofNullable(prepared.quote())
              .ifPresent(it -> estimates.add(caller, call, it, gas));
          return gas;
        });
  }

  private UnsignedXt xtOf(ChainId home, UnsignedCall call) {
    var legs = List.of(new UnsignedLeg(home, List.of(call)));
    return parsed(() -> new UnsignedXt(legs, null, keys.addresses().getFirst()));
  }

  /** Returns the valid gas limits of a sponsored transaction with these simulated legs. */
  private SponsoredTxGas gasOf(List<PreparedLeg> legs) {
    return SponsoredTxGas.of(legs, sponsored.maxRemoteGas());
  }

  /**
   * Returns whether the sponsor would take a transaction with this access list, recipient and gas
   * limit.
   */
  boolean covers(Transaction body) {
    return SponsoredTxForm.mayBeSponsored(body, mailbox)
        && sponsored.covers(body.recipient(), mailbox)
        && body.gasLimit() <= SponsoredTxGas.HIGHEST;
  }

  /** Rejects a wallet's transaction that the relayer cannot or does not sponsor in an xT. */
  void requireSponsored(Transaction body) {
    if (!SponsoredTxForm.mayBeSponsored(body, mailbox)) {
      throw JsonRpcException.refused(
          "a transaction with the mailbox in its access list cannot be sponsored");
    }
    if (!sponsored.covers(body.recipient(), mailbox)) {
      throw JsonRpcException.refused(
          "this call crosses rollups, and the relayer does not sponsor its contract; use an order or the SDK");
    }
    if (body.gasLimit() > SponsoredTxGas.HIGHEST) {
      throw JsonRpcException.refused(
          "this gas limit is too high for a cross-rollup call; use the estimate");
    }
  }

  /**
   * Builds, signs and stores an xT around a sponsored transaction. The transaction's nonce must be
   * its sender's next one.
   *
   * @param balance the balance of the transaction's sender
   */
  Wrapped wrap(Relay relay, SignedTransaction sponsoredTx, Wei balance) {
    requireSponsored(sponsoredTx.body());
    var home = relay.request().chain();
    var key =
        keys.take(Borrower.of(relay), Map.of(home, KeyFunds.ANY_ETHER)).orElseThrow(Sponsor::noKey);
    try {
      var calls = parsed(() -> around(home, sponsoredTx, key.address()));
      var quote = estimates.take(relay.caller(), home, calls.legs().getFirst().calls().getLast());
      var prepared =
          prepare(relay.caller(), calls.withQuote(quote.orElse(null)))
              .orElseThrow(() ->
                  JsonRpcException.limitExceeded(
                      "the state has changed, and this call no longer crosses rollups; try again"));
      Optional.ofNullable(prepared.quote()).ifPresent(estimates::addOpening);
      var l1Fee =
          OrderCost.l1FeeOf(requireNonNull(prepared.legs()).getFirst(), SponsoredTxForm.INDEX);
      requireFunds(balance, sponsoredTx.body().maxCost().plus(l1Fee));
      return sign(relay, prepared, sponsoredTx, key);
    } finally {
      keys.giveBack(key);
    }
  }

  /**
   * Replaces the most that an included xT could cost by what it has cost. Does nothing while a
   * rollup lacks a receipt. L1 and operator fees stay at their estimates.
   */
  void settle(Relay relay) {
    var key = relay.xt().orElseThrow().sender();
    var cost = new TreeMap<>(relay.cost());
    for (var leg : outbox.signedXtOf(relay).body().transactions()) {
      for (var raw : leg.rawTransactions()) {
        if (new TransactionDecoder(leg.chainId()).decode(raw)
                instanceof TransactionDecoding.Decoded(var own)
            && own.sender().equals(key)) {
          var paid = nodes.gasFeeOf(leg.chainId(), own.hash());
          if (paid.isEmpty()) {
            return;
          }
          var most = own.body().maxCost();
          var unused = most.amount().subtract(paid.get().min(most).amount());
          cost.computeIfPresent(leg.chainId(), (_, wei) -> new Wei(wei.amount().subtract(unused)));
        }
      }
    }
    var _ = outbox.advance(relay, new RelayEvent.Mined(cost));
    cost.forEach((chain, wei) ->
        meters
            .counter("superblock.relayer.sponsored.wei", "chain", chain.toString())
            .increment(wei.amount().doubleValue()));
  }

  /** Throws geth's insufficient-funds error, which wallets recognize, if the balance is too low. */
  static void requireFunds(Wei balance, Wei cost) {
    if (balance.compareTo(cost) < 0) {
      throw JsonRpcException.refused(
          "insufficient funds for gas * price + value: balance %s, tx cost %s"
              .formatted(balance, cost));
    }
  }

  private UnsignedXt around(ChainId home, SignedTransaction sponsoredTx, Address key) {
    var body = sponsoredTx.body();
    var calls =
        List.of(
            UnsignedCall.of(
                key, CallRouterContract.address(mailbox), CallRouterContract.serve(List.of())),
            new UnsignedCall(
                    sponsoredTx.sender(),
                    body.recipient().orElse(null),
                    body.value().amount().toString(),
                    body.data(),
                    body.gasLimit() + XtBinding.ENTRY_GAS,
                    body.nonce(),
                    null)
                .withAuthorizations(body.authorizations()));
    return new UnsignedXt(List.of(new UnsignedLeg(home, calls)), null, key);
  }

  /**
   * Has the queue prepare a signed transaction's xT. Returns empty if its calls reach only one
   * rollup.
   */
  private Optional<PreparedXt> prepare(String caller, UnsignedXt calls) {
    return ask(() -> network.xts().prepareSignedFor(caller, /* checkFunds= */ false, calls));
  }

  /** Makes a request as {@link #prepare} does, and converts its failures for the wallet. */
  private static Optional<PreparedXt> ask(Supplier<PreparedXt> request) {
    try {
      var prepared = request.get();
      if (!prepared.wouldCommit()) {
        throw failureOf(requireNonNull(prepared.reason()));
      }
      return Optional.of(prepared);
    } catch (ApiException.Refused e) {
      if (e.is("single-chain")) {
        return Optional.empty();
      }
      throw e.isTemporary()
          ? JsonRpcException.limitExceeded(e.problem().detail())
          : JsonRpcException.refused(e.problem().detail());
    } catch (ApiException _) {
      throw JsonRpcException.limitExceeded(
          "this call crosses rollups, and the publisher does not respond; try again");
    }
  }

  /** Converts a revert on any rollup into a node's standard "execution reverted" error. */
  static JsonRpcException failureOf(XtReason reason) {
    var data = requireNonNullElse(reason.revertData(), Bytes.EMPTY);
    var message =
        "execution reverted: "
            + (reason.cause() == VoteRefusal.Cause.EXECUTION_FAILED && !isQueuesOwn(reason)
                ? revertMessage(data, reason.chains().getFirst())
                : reason.summary());
    return data.isEmpty()
        ? JsonRpcException.own(REVERTED, message)
        : new JsonRpcException("prepare", REVERTED, message, data.toString());
  }

  /** Returns whether the simulation has refused a transaction that does not revert by itself. */
  private static boolean isQueuesOwn(XtReason reason) {
    var detail = requireNonNullElse(reason.detail(), "");
    return Stream.of(
            MessageChecks.CAUGHT,
            MessageChecks.LOST_PAYMENT,
            MessageChecks.UNCHECKED_PAYMENT,
            MessageChecks.LACKS_GAS)
        .anyMatch(detail::startsWith);
  }

  private static String revertMessage(Bytes data, ChainId chain) {
    return switch (Revert.of(data)) {
      case Revert.Reason(var text) -> text;
      case Revert.Unknown _ when data.isEmpty() ->
          "no reason on rollup " + chain + "; the gas limit may be too low";
      case Revert other -> other.text() + " on rollup " + chain;
    };
  }

  /**
   * Builds, signs, validates and stores the xT that wraps a sponsored transaction. From the xT that
   * the queue prepared, it copies only nonces, gas, fees and the calldata for the router contract,
   * because it does not trust the queue.
   */
  private Wrapped sign(
      Relay relay, PreparedXt prepared, SignedTransaction sponsoredTx, SigningKey key) {
    var legs = requireNonNull(prepared.legs());
    var networkId = new NetworkId(requireNonNull(prepared.binding()).networkId());
    var xt = new XtBuilder(networkId, mailbox, clock.instant().plus(RelayLifecycle.XT_LIFETIME));
    var home = legs.getFirst();
    var first = home.transactions().getFirst();
    var baseFee = Wei.of((first.maxFeePerGas() - first.maxPriorityFeePerGas()) / 2);
    if (sponsoredTx.body().feeCap().compareTo(baseFee) < 0) {
      // Reject a fee cap below the base fee: the xT would wait and tie up a relayer key for free.
      throw JsonRpcException.limitExceeded("max fee per gas less than block base fee: " + baseFee);
    }
    // The relayer's own transaction in this leg pays the tip for the gas of the user's transaction
    // too, because the user's may offer almost none.
    var gasOfBoth = home.results().stream().mapToLong(PreparedXt.PredictedResult::gasUsed).sum();
    var tip =
        Math.multiplyExact(
            Math.ceilDiv(first.maxPriorityFeePerGas(), home.results().getFirst().gasUsed()),
            gasOfBoth);
    var opening = bodyOf(first, requireNonNull(first.gas()), tip);
    xt.add(home.chainId(), key, opening).addSponsoredTx(home.chainId(), sponsoredTx);
    var costs =
        new TreeMap<>(Map.of(home.chainId(), opening.maxCost().plus(OrderCost.l1FeeOf(home, 0))));
    var gas = gasOf(legs).require(sponsoredTx.body().gasLimit());
    for (var leg : legs.subList(1, legs.size())) {
      for (var i = 0; i < leg.transactions().size(); i++) {
        var each = leg.transactions().get(i);
        if (!SponsoredTxForm.servesOneRollup(each.data())
            && !CallRouterContract.fetchesViews(each.data())) {
          throw JsonRpcException.refused(
              "this call needs an order or the SDK, because rollup %s must do more than serve one caller"
                  .formatted(leg.chainId()));
        }
        long estimate = requireNonNull(each.gas());
        var body = bodyOf(each, gas, each.maxPriorityFeePerGas());
        xt.add(leg.chainId(), key, body);
        // Scale the L1 fee estimate by the ratio of the gas limit to the estimated gas, because it
        // includes the OP Stack's operator fee, which grows with gas.
        var l1Fee = OrderCost.l1FeeOf(leg, i).times(Math.ceilDiv(gas, estimate));
        costs.merge(leg.chainId(), body.maxCost().plus(l1Fee), Wei::plus);
      }
    }
    requireFunded(key.address(), costs);
    var signed = xt.sign();
    if (BindingCheck.of(networkId, signed) instanceof BindingCheck.Refused refused) {
      throw JsonRpcException.refused("the network prepared a wrong xT. " + refused.message());
    }
    var body = new Outbox.SignedXt(XtSubmission.of(signed), null, xt.binding().hash());
    var event = new RelayEvent.Signed(new Relay.Xt(signed.id(), key.address()), costs);
    // Check the budget and store the cost as one step, so that two xTs cannot use the same rest.
    synchronized (this) {
      requireBudget(relay.caller(), costs);
      return new Wrapped(
          outbox.start(relay, Outbox.Payload.of(sponsoredTx.raw()), event, body), body);
    }
  }

  private Transaction bodyOf(PreparedXt.PreparedTransaction prepared, long gas, long tip) {
    var feeCap =
        Wei.of(prepared.maxFeePerGas() - prepared.maxPriorityFeePerGas()).plus(Wei.of(tip));
    return Transaction.call(
        prepared.nonce(),
        gas,
        feeCap,
        Wei.of(tip),
        CallRouterContract.address(mailbox),
        prepared.data());
  }

  private void requireFunded(Address key, Map<ChainId, Wei> costs) {
    var refusal = terms.refusalOf(new OrderCost(Wei.ZERO, costs));
    if (refusal.isPresent()) {
      throw JsonRpcException.refused(refusal.get().detail());
    }
    if (!funds.canPay(key, costs) || !keys.confirm(key, costs)) {
      throw noKey();
    }
  }

  /**
   * Rejects an xT whose maximum cost exceeds the rest of a rollup's budget. A caller must also have
   * used less than that rest, so one caller can take only about half of the budget.
   */
  private void requireBudget(String caller, Map<ChainId, Wei> costs) {
    costs.forEach((chain, cost) -> {
      var use = outbox.budgetUse(chain, caller);
      var rest = sponsored.hourlyBudget().subtract(use.total());
      var isUsedUp = cost.amount().compareTo(rest) > 0;
      if (isUsedUp || use.own().compareTo(rest) >= 0) {
        throw JsonRpcException.limitExceeded(
            (isUsedUp ? "" : "your share of ")
                + "the sponsor's budget for this hour is used up; try later, or use an order or the SDK");
      }
    });
  }

  private static JsonRpcException noKey() {
    return JsonRpcException.limitExceeded(
        "the relayer has no key with enough ether free for you; try again");
  }
}
