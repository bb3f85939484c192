package network.superblock.relayer.sponsored;

import static java.util.Objects.requireNonNull;
import static network.superblock.service.jsonrpc.JsonRpcMethods.parsed;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.ApiException;
import network.superblock.contracts.CallRouterContract;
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
import network.superblock.relayer.RelayerProperties;
import network.superblock.relayer.SponsorProperties;
import network.superblock.relayer.domain.relay.Authorization;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayEffect;
import network.superblock.relayer.domain.relay.RelayEvent;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.RelayLifecycle;
import network.superblock.relayer.domain.relay.SkipRule;
import network.superblock.relayer.domain.terms.OrderCost;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.jsonrpc.RollupNodes.LocalOutcome;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.relayer.postgres.RelayerStore;
import network.superblock.relayer.xts.NetworkFailures;
import network.superblock.relayer.xts.QueueClient;
import network.superblock.relayer.xts.XtCosts;
import network.superblock.relayer.xts.XtSource;
import org.springframework.stereotype.Component;

/**
 * Wraps sponsored transactions in xTs, or sends them to the mempool. Methods block, and reject with
 * a {@link JsonRpcException}. Thread-safe.
 */
@Component
public final class SponsoredXts {

  private final SponsorProperties sponsored;
  private final Address mailbox;
  private final SigningKeys keys;
  private final QueueClient queue;
  private final RollupNodes nodes;
  private final RelayerStore store;
  private final InstantSource clock;
  private final MeterRegistry meters;
  final RecentEstimates estimates = new RecentEstimates();

  public SponsoredXts(
      SponsorProperties sponsored,
      RelayerProperties settings,
      SigningKeys keys,
      QueueClient queue,
      RollupNodes nodes,
      RelayerStore store,
      InstantSource clock,
      MeterRegistry meters) {
    this.sponsored = sponsored;
    this.mailbox = settings.mailbox();
    this.keys = keys;
    this.queue = queue;
    this.nodes = nodes;
    this.store = store;
    this.clock = clock;
    this.meters = meters;
  }

  /** Returns why the relayer cannot or does not sponsor a transaction. */
  Optional<String> objectionTo(Transaction body) {
    if (!SponsoredTxForm.mayBeSponsored(body, mailbox)) {
      return Optional.of("a transaction with the mailbox in its access list cannot be sponsored");
    }
    if (!sponsored.covers(body.recipient(), mailbox)) {
      return Optional.of(
          "this call crosses rollups, and the relayer does not sponsor its contract; use an order or the SDK");
    }
    return Optional.of("this gas limit is too high for a cross-rollup call; use the estimate")
        .filter(_ -> body.gasLimit() > SponsoredTxGas.HIGHEST);
  }

  /** Returns the valid gas limits of a sponsored transaction with these simulated legs. */
  SponsoredTxGas gasOf(List<PreparedLeg> legs) {
    return SponsoredTxGas.of(legs, sponsored.maxRemoteGas());
  }

  /** Returns the source of a new transaction, whose sender has this balance. */
  XtSource sourceOf(String caller, ChainId chain, SignedTransaction signed, Wei balance) {
    return new Source(chain, signed, balance, estimates.take(caller, chain, callOf(signed)));
  }

  /** Returns the source of a stored transaction. */
  public XtSource restore(ChainId chain, Bytes raw) {
    var signed =
        decode(chain, raw).orElseThrow(() -> JsonRpcException.limitExceeded("it has ended"));
    return new Source(chain, signed, Wei.ZERO, Optional.empty());
  }

  private final class Source implements XtSource {

    private final ChainId home;
    private final SignedTransaction signed;
    private final Wei firstBalance;
    private final Optional<RecentEstimates.Estimate> estimate;

    Source(
        ChainId home,
        SignedTransaction signed,
        Wei firstBalance,
        Optional<RecentEstimates.Estimate> estimate) {
      this.home = home;
      this.signed = signed;
      this.firstBalance = firstBalance;
      this.estimate = estimate;
    }

    @Override
    public Authorization authorization() {
      return new Authorization(
          Optional.empty(),
          Set.of(home),
          estimate
              .<SkipRule.Quote>map(it -> new SkipRule.Estimate(it.at()))
              .orElse(new SkipRule.NoQuote()),
          new Authorization.Payload(signed.raw(), Bytes.EMPTY, Bytes.EMPTY));
    }

    @Override
    public RelayInput prepare(RelayEffect.Prepare call) {
      var relay = call.relay();
      var isRetry = relay.version() > 0;
      if (isRetry && !nodes.run(home, signed).needsXt()) {
        return new RelayInput.NeedsNoXt(relay.id());
      }
      objectionTo(signed.body()).ifPresent(it -> WalletErrors.require(false, it));
      var serve = CallRouterContract.serve(List.of());
      var opening = UnsignedCall.of(call.key(), CallRouterContract.address(mailbox), serve);
      var quote = estimate.filter(_ -> call.mayUseQuote()).map(it -> it.quote()).orElse(null);
      var leg = parsed(() -> new UnsignedLeg(home, List.of(opening, callOf(signed))));
      var calls = parsed(() -> new UnsignedXt(List.of(leg), null, call.key()).withQuote(quote));
      var prepared =
          crossing(() -> queue.call(it -> it.prepareSignedFor(relay.caller(), false, calls)))
              .orElseThrow(() ->
                  JsonRpcException.limitExceeded(
                      "the state has changed, and this call no longer crosses rollups"));
      if (!prepared.wouldCommit()) {
        return new RelayInput.NotPrepared(
            relay.id(), NetworkFailures.of(requireNonNull(prepared.reason())));
      }
      Optional.ofNullable(prepared.quote()).ifPresent(estimates::addOpening);
      var l1Fee =
          XtCosts.l1FeeOf(requireNonNull(prepared.legs()).getFirst(), SponsoredTxForm.INDEX);
      var balance = isRetry ? nodes.stateOf(home, signed.sender()).balance() : firstBalance;
      WalletErrors.requireFunds(balance, signed.body().maxCost().plus(l1Fee));
      return sign(prepared, signed, keys.find(call.key()).orElseThrow());
    }
  }

  /** Has the queue simulate calls. Returns empty if they reach only one rollup. */
  static Optional<PreparedXt> crossing(Supplier<PreparedXt> request) {
    try {
      return Optional.of(request.get());
    } catch (ApiException.Refused e) {
      if (e.is("single-chain")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static UnsignedCall callOf(SignedTransaction signed) {
    var body = signed.body();
    return new UnsignedCall(
            signed.sender(),
            body.recipient().orElse(null),
            body.value().amount().toString(),
            body.data(),
            body.gasLimit() + XtBinding.ENTRY_GAS,
            body.nonce(),
            null)
        .withAuthorizations(body.authorizations());
  }

  /**
   * Builds and signs the xT that wraps a sponsored transaction. From the xT that the queue
   * prepared, it copies only nonces, gas, fees and the calldata for the router contract, because it
   * does not trust the queue.
   */
  private RelayInput sign(PreparedXt prepared, SignedTransaction sponsoredTx, SigningKey key) {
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
    var atHome = opening.maxCost().plus(XtCosts.l1FeeOf(home, 0));
    var cost = OrderCost.NONE.plus(home.chainId(), Wei.ZERO, atHome);
    var gas = gasOf(legs).require(sponsoredTx.body().gasLimit());
    for (var leg : legs.subList(1, legs.size())) {
      for (var i = 0; i < leg.transactions().size(); i++) {
        var each = leg.transactions().get(i);
        WalletErrors.require(
            SponsoredTxForm.servesOneRollup(each.data())
                || CallRouterContract.fetchesViews(each.data()),
            "this call needs an order or the SDK, because rollup %s must do more than serve one caller"
                .formatted(leg.chainId()));
        long estimate = requireNonNull(each.gas());
        var body = bodyOf(each, gas, each.maxPriorityFeePerGas());
        xt.add(leg.chainId(), key, body);
        // Scale the L1 fee estimate by the ratio of the gas limit to the estimated gas, because it
        // includes the OP Stack's operator fee, which grows with gas.
        var l1Fee = XtCosts.l1FeeOf(leg, i).times(Math.ceilDiv(gas, estimate));
        cost = cost.plus(leg.chainId(), Wei.ZERO, body.maxCost().plus(l1Fee));
      }
    }
    var signed = xt.sign();
    if (BindingCheck.of(networkId, signed) instanceof BindingCheck.Refused refused) {
      throw JsonRpcException.refused("the network prepared a wrong xT. " + refused.message());
    }
    return new RelayInput.Prepared(
        sponsoredTx.hash(), signed, xt.binding().hash(), cost, !prepared.reusesQuote());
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

  /** Reads what an included xT has cost. L1 and operator fees stay at their estimates. */
  public RelayEvent readCost(Relay relay) {
    var key = relay.xt().orElseThrow().sender();
    var cost = new TreeMap<>(relay.cost());
    for (var leg : store.signedXtOf(relay.id()).request().transactions()) {
      var all = leg.transactions().stream().flatMap(raw -> decode(leg.chain(), raw).stream());
      for (var own : all.filter(it -> it.sender().equals(key)).toList()) {
        var receipt = nodes.receiptOf(leg.chain(), own.hash());
        if (receipt.isEmpty()) {
          return new RelayEvent.Delayed();
        }
        var most = own.body().maxCost();
        var unused = most.amount().subtract(receipt.get().gasFee().min(most).amount());
        cost.computeIfPresent(leg.chain(), (_, wei) -> new Wei(wei.amount().subtract(unused)));
      }
    }
    cost.forEach((chain, wei) ->
        meters
            .counter("superblock.relayer.sponsored.wei", "chain", chain.toString())
            .increment(wei.amount().doubleValue()));
    return new RelayEvent.Mined(cost);
  }

  /** Sends a held transaction to the mempool. */
  public RelayEvent forward(Relay relay) {
    stored(relay).ifPresent(signed -> forward(relay.request().chain(), signed));
    return new RelayEvent.Forwarded();
  }

  /**
   * Sends a transaction to the mempool, unless it would take effect there without its cross-rollup
   * call. An EIP-7702 delegation does so even if the call reverts.
   */
  void forward(ChainId chain, SignedTransaction signed) {
    var alone = nodes.run(chain, signed);
    WalletErrors.require(
        signed.body().authorizations().isEmpty() ? alone != LocalOutcome.CATCHES : !alone.needsXt(),
        "this transaction got no xT, and would take effect without its cross-rollup call; replace or cancel it");
    nodes.sendToMempool(chain, signed);
  }

  /** Reads a held transaction from Postgres. Returns empty if it has just ended. */
  Optional<SignedTransaction> stored(Relay relay) {
    return decode(relay.request().chain(), store.detailsOf(relay.id()).request());
  }

  static Optional<SignedTransaction> decode(ChainId chain, Bytes raw) {
    return new TransactionDecoder(chain).decode(raw)
            instanceof TransactionDecoding.Decoded(var signed)
        ? Optional.of(signed)
        : Optional.empty();
  }
}
