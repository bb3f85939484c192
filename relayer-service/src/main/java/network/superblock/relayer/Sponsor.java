package network.superblock.relayer;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtReason;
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
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.binding.SponsoredTxForm;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.relayer.KeyPool.Borrower;
import network.superblock.relayer.postgres.SponsoredTxRepository;
import network.superblock.service.postgres.JsonRows;
import org.springframework.stereotype.Component;

/**
 * Quotes cross-rollup calls, and wraps sponsored transactions in xTs within the operator's budget.
 * Methods block, and reject with a {@link JsonRpcException} for the wallet. Thread-safe.
 */
@Component
final class Sponsor {

  /** The JSON-RPC error code for a revert, whose data wallets decode. */
  private static final int REVERTED = 3;

  /**
   * Limits concurrent cross-rollup simulations, so that a hung xT queue cannot block wallets'
   * ordinary JSON-RPC calls.
   */
  private final Semaphore quoting = new Semaphore(WalletRpc.CONCURRENCY / 2);

  /** A signed xT that wraps a sponsored transaction, and the key that pays for it. */
  record Wrapped(Address sender, XtRequest xt, XtBinding binding) {}

  private record CostRow(ChainId chain, BigInteger wei) {}

  private final SponsorProperties sponsored;
  private final OrderTerms terms;
  private final Address mailbox;
  private final KeyPool keys;
  private final KeyFunds funds;
  private final SponsoredTxRepository sponsoredTxs;
  private final SuperblockClient network;
  private final InstantSource clock;
  private final MeterRegistry meters;

  Sponsor(
      SponsorProperties sponsored,
      RelayerProperties settings,
      KeyPool keys,
      KeyFunds funds,
      SponsoredTxRepository sponsoredTxs,
      SuperblockClient network,
      InstantSource clock,
      MeterRegistry meters) {
    this.sponsored = sponsored;
    this.terms = new OrderTerms(settings);
    this.mailbox = Address.fromHex(settings.mailbox());
    this.keys = keys;
    this.funds = funds;
    this.sponsoredTxs = sponsoredTxs;
    this.network = network;
    this.clock = clock;
    this.meters = meters;
  }

  /** Simulates a cross-rollup call, and returns its xT's legs. The call ends the first leg. */
  List<PreparedLeg> quote(String caller, ChainId home, UnsignedCall call) {
    var legs = List.of(new UnsignedLeg(home, List.of(call)));
    return requireNonNull(
        prepare(caller, new UnsignedXt(legs, null, keys.addresses().getFirst())).legs());
  }

  /** Returns whether the sponsor would take a transaction of this type, recipient and gas limit. */
  boolean covers(Transaction body) {
    return SponsoredTxForm.mayBeSponsored(body, mailbox)
        && sponsored.covers(body.recipient())
        && body.gasLimit() <= SponsoredTxGas.HIGHEST;
  }

  /** Rejects a wallet's transaction that the relayer cannot or does not sponsor in an xT. */
  void requireSponsored(Transaction body) {
    if (!SponsoredTxForm.mayBeSponsored(body, mailbox)) {
      throw JsonRpcException.refused(
          "a transaction can be sponsored only with type 0, 1 or 2, and without the mailbox in its access list");
    }
    if (!sponsored.covers(body.recipient())) {
      throw JsonRpcException.refused(
          "this call crosses rollups, and the relayer does not sponsor its contract; use an order or the SDK");
    }
    if (body.gasLimit() > SponsoredTxGas.HIGHEST) {
      throw JsonRpcException.refused(
          "this gas limit is too high for a cross-rollup call; use the estimate");
    }
  }

  /**
   * Builds and signs an xT around a sponsored transaction. The transaction's nonce must be its
   * sender's next one.
   *
   * @param balance the balance of the transaction's sender
   * @param store persists the xT, and returns whether it succeeded
   * @return the xT, if it was stored
   */
  Optional<Wrapped> wrap(
      String caller,
      ChainId home,
      SignedTransaction sponsoredTx,
      Wei balance,
      Predicate<Wrapped> store) {
    requireSponsored(sponsoredTx.body());
    var key =
        keys.take(new Borrower.Sponsored(caller), Map.of(home, OrderRelay.ANY_ETHER))
            .orElseThrow(Sponsor::noKey);
    try {
      var prepared = prepare(caller, around(home, sponsoredTx, key.address()));
      var l1Fee =
          OrderCost.l1FeeOf(requireNonNull(prepared.legs()).getFirst(), SponsoredTxForm.INDEX);
      requireFunds(balance, sponsoredTx.body().maxCost().plus(l1Fee));
      var wrapped = Optional.of(sign(prepared, sponsoredTx, key)).filter(store);
      wrapped.ifPresent(
          it -> keys.keep(key.address(), new Borrower.Sponsored(caller), it.xt().chains()));
      return wrapped;
    } finally {
      keys.giveBack(key);
    }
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
                null,
                null));
    return new UnsignedXt(List.of(new UnsignedLeg(home, calls)), null, key);
  }

  private PreparedXt prepare(String caller, UnsignedXt calls) {
    if (!quoting.tryAcquire()) {
      throw JsonRpcException.limitExceeded(
          "too many cross-rollup calls are in progress; try again");
    }
    try {
      var prepared = network.xts().prepareFor(caller, /* checkFunds= */ false, calls);
      if (!prepared.wouldCommit()) {
        throw failureOf(requireNonNull(prepared.reason()));
      }
      return prepared;
    } catch (ApiException.Refused e) {
      throw e.isTemporary()
          ? JsonRpcException.limitExceeded(e.problem().detail())
          : JsonRpcException.refused(e.problem().detail());
    } catch (ApiException _) {
      throw JsonRpcException.limitExceeded(
          "this call crosses rollups, and the publisher does not respond; try again");
    } finally {
      quoting.release();
    }
  }

  /** Converts a revert on any rollup into a node's standard "execution reverted" error. */
  static JsonRpcException failureOf(XtReason reason) {
    var data = requireNonNullElse(reason.revertData(), Bytes.EMPTY);
    var message =
        "execution reverted: "
            + (reason.cause() == VoteRefusal.Cause.EXECUTION_FAILED
                ? revertMessage(data, reason.chains().getFirst())
                : reason.summary());
    return data.isEmpty()
        ? JsonRpcException.own(REVERTED, message)
        : new JsonRpcException("prepare", REVERTED, message, data.toString());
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
   * Builds, signs and validates the xT that wraps a sponsored transaction. From the xT that the
   * queue prepared, it copies only nonces, gas, fees and the calldata for the router contract,
   * because it does not trust the queue.
   */
  private Wrapped sign(PreparedXt prepared, SignedTransaction sponsoredTx, SigningKey key) {
    var legs = requireNonNull(prepared.legs());
    var networkId = new NetworkId(requireNonNull(prepared.binding()).networkId());
    var xt = new XtBuilder(networkId, mailbox, clock.instant().plus(OrderRelay.XT_LIFETIME));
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
    var gas = SponsoredTxGas.of(legs).require(sponsoredTx.body().gasLimit());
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
    spend(key.address(), costs);
    var signed = xt.sign();
    if (BindingCheck.of(networkId, signed) instanceof BindingCheck.Refused refused) {
      throw JsonRpcException.refused("the network prepared a wrong xT. " + refused.message());
    }
    return new Wrapped(key.address(), signed, xt.binding());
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

  /** Charges an xT's maximum cost on each rollup to the sponsor's budget, or rejects the xT. */
  private synchronized void spend(Address key, Map<ChainId, Wei> costs) {
    var refusal = terms.refusalOf(new OrderCost(Wei.ZERO, costs));
    if (refusal.isPresent()) {
      throw JsonRpcException.refused(refusal.get().detail());
    }
    if (!funds.canPay(key, costs) || !keys.confirm(key, costs)) {
      throw noKey();
    }
    var rows =
        JsonRows.of(costs.entrySet(), it -> new CostRow(it.getKey(), it.getValue().amount()));
    if (!sponsoredTxs
        .spend(rows, new BigDecimal(sponsored.hourlyBudget()), clock.instant())
        .blockOptional()
        .orElse(false)) {
      throw JsonRpcException.refused(
          "the sponsor's budget for this hour is used up; try later, or use an order or the SDK");
    }
    costs.forEach((chain, wei) ->
        meters
            .counter("superblock.relayer.sponsored.wei", "chain", chain.toString())
            .increment(wei.amount().doubleValue()));
  }

  private static JsonRpcException noKey() {
    return JsonRpcException.limitExceeded(
        "the relayer has no key with enough ether free for you; try again");
  }
}
