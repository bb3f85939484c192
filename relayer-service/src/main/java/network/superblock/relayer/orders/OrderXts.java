package network.superblock.relayer.orders;

import static java.util.Objects.requireNonNull;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.api.ApiJson;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtQuote;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.relayer.RelayerProperties;
import network.superblock.relayer.domain.relay.Authorization;
import network.superblock.relayer.domain.relay.RelayEffect;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.RelayLifecycle;
import network.superblock.relayer.domain.relay.SkipRule;
import network.superblock.relayer.domain.terms.OrderCost;
import network.superblock.relayer.domain.terms.Terms;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.relayer.xts.QueueClient;
import network.superblock.relayer.xts.XtCosts;
import network.superblock.relayer.xts.XtSource;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Turns orders into xTs that the relayer's keys sign and pay for. Thread-safe. */
@Component
public final class OrderXts {

  private static final int KEY_SIGNATURE_SIZE = 65;

  private final Terms terms;
  private final OrderSigner signer;
  private final Deployments deployments;
  private final SigningKeys keys;
  private final QueueClient queue;
  private final RollupNodes nodes;
  private final InstantSource clock;

  public OrderXts(
      RelayerProperties settings,
      Terms terms,
      Deployments deployments,
      SigningKeys keys,
      QueueClient queue,
      RollupNodes nodes,
      InstantSource clock) {
    this.terms = terms;
    this.signer = new OrderSigner(settings.mailbox(), keys.all(), terms.maxCost(), clock);
    this.deployments = deployments;
    this.keys = keys;
    this.queue = queue;
    this.nodes = nodes;
    this.clock = clock;
  }

  public XtSource sourceOf(AuthorizedOrder order) {
    var quote =
        order instanceof AuthorizedOrder.Signed(var signed, var contracts)
            ? OrderGas.quoteOf(signed, contracts.orders())
            : Optional.<XtQuote>empty();
    return new Source(order, quote);
  }

  /** Returns the source of a stored signed order. */
  public XtSource restore(Bytes json, @Nullable Address spender) {
    var version = deployments.versionOfStored(spender);
    // Rows of formats 1 and 1.1 have no spender in their JSON.
    var request = ApiJson.MAPPER.readTree(json.toArray()).asObject();
    request.put("spender", version.orders().toString());
    return sourceOf(
        new AuthorizedOrder.Signed(
            ApiJson.MAPPER.treeToValue(request, SignedOrder.class), version));
  }

  private final class Source implements XtSource {

    private final AuthorizedOrder order;
    private final Optional<XtQuote> quote;

    Source(AuthorizedOrder order, Optional<XtQuote> quote) {
      this.order = order;
      this.quote = quote;
    }

    @Override
    public Authorization authorization() {
      var chains = new HashSet<>(Set.of(order.chainId()));
      if (order.order().receiveAtLeast().signum() > 0
          && terms.chains().contains(order.order().receiveChainId())) {
        chains.add(order.order().receiveChainId());
      }
      var spender = order.contracts().orders().bytes();
      if (!(order instanceof AuthorizedOrder.Signed(var signed, _))) {
        var payload = new Authorization.Payload(Bytes.EMPTY, spender, Bytes.EMPTY);
        return new Authorization(
            Optional.of(order.offer()), chains, new SkipRule.NoQuote(), payload);
      }
      var json = Bytes.of(ApiJson.MAPPER.writeValueAsBytes(signed.withQuote(null)));
      var callsContractFirst =
          order.hasTokenPermit() || signed.signature().size() > KEY_SIGNATURE_SIZE;
      return new Authorization(
          Optional.of(order.offer()),
          chains,
          quote.isPresent() ? new SkipRule.OrderQuote(callsContractFirst) : new SkipRule.NoQuote(),
          new Authorization.Payload(json, spender, OrderSummary.of(signed).words()));
    }

    @Override
    public RelayInput prepare(RelayEffect.Prepare call) {
      var id = call.relay().id();
      var refusal = deployments.refusalOf(order);
      if (refusal.isPresent()) {
        return new RelayInput.NotPrepared(id, refusal.get());
      }
      var latest = clock.instant().plus(RelayLifecycle.XT_LIFETIME).truncatedTo(ChronoUnit.SECONDS);
      var calls =
          signer.calls(order, call.key(), Collections.min(List.of(order.deadline(), latest)));
      var caller = call.relay().caller();
      // Ask the queue before reading the rollup, so that a refusal for overload is cheap.
      var quoted =
          quote
              .filter(_ -> call.mayUseQuote())
              .flatMap(it ->
                  fromQuote(caller, calls, it).filter(xt -> !xt.reusesQuote() || isValid(it)));
      var prepared = quoted.orElseGet(() -> simulate(caller, calls));
      var reason = prepared.reason();
      if (reason != null && reason.cause() == VoteRefusal.Cause.INVALID_TRANSACTION) {
        var chain = reason.chains().stream().findFirst().orElse(order.chainId());
        var balances = terms.chains().contains(chain) ? keys.read(chain) : keys.balances();
        return new RelayInput.KeyUnfunded(id, chain, balances);
      }
      return new RelayInput.Prepared(
          id,
          signer.sign(calls, prepared),
          requireNonNull(prepared.binding()).hash(),
          costOf(prepared),
          /* isSimulated= */ quoted.filter(PreparedXt::reusesQuote).isEmpty());
    }

    /**
     * Returns whether the order's signature, nonce and funds are valid. One {@code eth_call} shows
     * that, because the order reaches the mailbox only after these checks.
     */
    private boolean isValid(XtQuote used) {
      var gas = used.calls().getFirst().gas().limit();
      return nodes.reachesMailbox(
          order.chainId(), order.contracts().orders(), order.execution(), gas);
    }

    private PreparedXt simulate(String caller, UnsignedXt calls) {
      var prepared = ask(caller, calls);
      if (!order.hasTokenPermit() || !prepared.wouldCommit()) {
        return prepared;
      }
      // If another order executes the token permit first, this one uses less gas than simulated,
      // and
      // its tips could fall below the rollup's minimum. An xT from a quote has higher tips anyway.
      return Optional.ofNullable(prepared.quote())
          .flatMap(it -> fromQuote(caller, calls, it))
          .filter(PreparedXt::reusesQuote)
          .orElseGet(() -> signer.withHigherTip(prepared));
    }

    /** Prepares calls with a quote. Returns empty if the relayer would not sign for its price. */
    private Optional<PreparedXt> fromQuote(String caller, UnsignedXt calls, XtQuote used) {
      return Optional.of(ask(caller, calls.withQuote(used)))
          .filter(it -> !it.reusesQuote() || terms.refusalOf(order.offer(), costOf(it)).isEmpty());
    }

    private PreparedXt ask(String caller, UnsignedXt calls) {
      return queue.call(it -> it.prepareSignedFor(caller, /* checkFunds= */ true, calls));
    }
  }

  private static OrderCost costOf(PreparedXt prepared) {
    return XtCosts.of(requireNonNull(prepared.legs()));
  }
}
