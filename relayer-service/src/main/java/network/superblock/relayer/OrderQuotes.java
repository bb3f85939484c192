package network.superblock.relayer;

import java.math.BigInteger;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.Revert;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.relayer.OrderSimulation.Fails;
import network.superblock.relayer.OrderSimulation.Succeeds;
import network.superblock.relayer.RelayResult.Refusal;
import network.superblock.relayer.RelayResult.Refused;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.service.jsonrpc.CallTrace;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Quotes orders without reserving a relayer key. Thread-safe. */
@Component
public final class OrderQuotes {

  /** The most that an on-chain order's {@code uint96} can state. */
  private static final BigInteger MAX_REFUND_FEE = BigInteger.TWO.pow(96).subtract(BigInteger.ONE);

  private final RelayerProperties settings;
  private final OrderTerms terms;
  private final Address sender;
  private final Deployments deployments;
  private final KeyFunds funds;
  private final SuperblockClient network;
  private final OrderReads reads;
  private final InstantSource clock;

  OrderQuotes(
      RelayerProperties settings,
      Deployments deployments,
      KeyFunds funds,
      SuperblockClient network,
      OrderReads reads,
      InstantSource clock) {
    this.settings = settings;
    this.terms = new OrderTerms(settings);
    this.sender = settings.signingKeys().getFirst().address();
    this.deployments = deployments;
    this.funds = funds;
    this.network = network;
    this.reads = reads;
    this.clock = clock;
  }

  /** Returns a fee quote for an unsigned order, or the reason why the relayer would reject it. */
  public Mono<RelayResult> quote(String caller, UnsignedOrder order) {
    return Mono.fromFuture(() ->
            CompletableFuture.supplyAsync(
                () -> CallTrace.callFor(caller, () -> computeQuote(caller, order)),
                Thread::startVirtualThread))
        .timeout(
            ApiLimits.RELAYER_TIMEOUT,
            Mono.just(new RelayResult.Busy("The relayer has no quote yet. Retry the request")));
  }

  private RelayResult computeQuote(String caller, UnsignedOrder order) {
    try {
      var version = deployments.versionOf(order.spender());
      if (version.isEmpty()) {
        return Deployments.UNKNOWN_SPENDER;
      }
      var calls = new QuoteCalls(order, version.get());
      var refusal = refusalOf(order, version.get());
      if (refusal.isPresent()) {
        return refusal.get();
      }
      return price(
          new OrderSimulation(
              calls, caller, sender, settings.feeRecipient(), clock.instant(), network, reads));
    } catch (ApiException.Refused e) {
      return NetworkFailures.ofPreparation(e);
    } catch (NodeException | JsonRpcException _) {
      return new RelayResult.Unavailable("The relayer cannot read rollup " + order.chainId());
    }
  }

  private Optional<Refused> refusalOf(UnsignedOrder order, AppContracts version) {
    var spendsEther =
        order.token().equals(Address.ZERO)
            && (order.amount().signum() > 0 || order.proceedsToken() == null);
    if (spendsEther && !order.opensOnchain()) {
      return Optional.of(
          new Refused(
              Refusal.TOKEN_NOT_ACCEPTED, "A signed order cannot spend ether. Open it on chain"));
    }
    if (!version.hasOnchainOrders()
        && (order.opensOnchain() || OrderSimulation.involvesEther(order))) {
      return Optional.of(
          new Refused(
              Refusal.WRONG_SPENDER,
              "Version %d of Orders has no on-chain orders, and takes no fee in ether. Name a newer spender"
                  .formatted(version.version())));
    }
    // The amount and the fee together must fit a uint256.
    if (order.amount().bitLength() > 255) {
      return Optional.of(new Refused(Refusal.BALANCE_TOO_LOW, "The order's amount is too large"));
    }
    return terms
        .refusalOf(order.chainId(), order.feeToken())
        .or(() -> deployments.refusalOf(order.chainId(), version, order.app(), order.data()));
  }

  private RelayResult price(OrderSimulation simulation) {
    var order = simulation.calls().order();
    var rate = settings.rateOf(order.chainId(), order.feeToken()).orElseThrow();
    var nominalFee = order.proceedsToken() == null ? rate.min(BigInteger.ONE) : BigInteger.ZERO;
    return switch (simulation.run(nominalFee)) {
      case Fails(var reason) when order.token().equals(Address.ZERO) ->
          refusalForBalance(order, nominalFee).orElse(new RelayResult.WouldFail(reason));
      case Fails(var reason) -> new RelayResult.WouldFail(reason);
      case Succeeds first -> price(simulation, first);
    };
  }

  private RelayResult price(OrderSimulation simulation, Succeeds first) {
    var order = simulation.calls().order();
    var costWithMargin = first.cost().withMargin();
    var fee = terms.feeFor(order.chainId(), order.feeToken(), costWithMargin);
    var refusal =
        terms
            .refusalOf(costWithMargin)
            .map(RelayResult.class::cast)
            .or(() -> funds.refusalOf(costWithMargin.maxByChain()))
            .or(() ->
                order.proceedsToken() == null
                    ? refusalForBalance(order, fee)
                    : first.proceeds().flatMap(it -> refusalForProceeds(it, fee)));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return switch (first.dependsOnFee() && fee.signum() > 0 ? simulation.run(fee) : first) {
      case Fails fails ->
          proceedsIn(fails)
              .flatMap(it -> refusalForProceeds(it, fee))
              .orElse(new RelayResult.WouldFail(fails.reason()));
      case Succeeds exact ->
          simulation
              .objectionTo(exact, fee)
              .<RelayResult>map(RelayResult.WouldFail::new)
              .orElseGet(() -> quoted(simulation.calls(), fee, first.cost(), exact));
    };
  }

  private RelayResult quoted(QuoteCalls calls, BigInteger fee, OrderCost cost, Succeeds exact) {
    var order = calls.order();
    return new RelayResult.Quoted(
        new OrderQuote(
            fee,
            terms.feeFor(order.chainId(), order.feeToken(), cost),
            exact.returnData(),
            order.opensOnchain() ? refundFeeOf(order, calls.input(fee)) : null,
            exact.quote()));
  }

  /** Returns the fee for a refund's highest gas limit, which leaves a margin for rising prices. */
  private BigInteger refundFeeOf(UnsignedOrder order, BigInteger input) {
    var chain = order.chainId();
    var cost = new RefundCost(chain, reads.pricesAfter(chain, reads.head(chain)));
    var rate = settings.rateOf(chain, order.token()).orElse(BigInteger.ZERO);
    return cost.of(RefundCost.MAX_GAS).feeAt(rate).min(input).min(MAX_REFUND_FEE);
  }

  /** Checks that the user can pay the order's amount plus the fee, which the simulation omits. */
  private Optional<RelayResult> refusalForBalance(UnsignedOrder order, BigInteger fee) {
    var isEther = order.token().equals(Address.ZERO);
    if (fee.signum() == 0 && !isEther) {
      return Optional.empty();
    }
    var node = network.rollup(order.chainId());
    var balance =
        isEther
            ? node.balance(order.user()).amount()
            : node.read(order.token(), TokenContract.balanceOf(order.user()));
    return balance.compareTo(order.amount().add(fee)) >= 0
        ? Optional.empty()
        : Optional.of(
            new Refused(
                Refusal.BALANCE_TOO_LOW,
                "The order needs %s %s and a fee of %s, but the user has %s"
                    .formatted(order.amount(), isEther ? "wei" : "of the token", fee, balance)));
  }

  /** Returns the proceeds of an order that fails because they do not cover its fee. */
  private static Optional<BigInteger> proceedsIn(Fails fails) {
    var data = fails.reason().revertData();
    return data != null
            && Revert.of(data) instanceof Revert.Custom(var name, var arguments)
            && name.equals("FeeAboveAmount")
        ? Optional.of(new BigInteger(arguments.getLast().value()))
        : Optional.empty();
  }

  private static Optional<RelayResult> refusalForProceeds(BigInteger proceeds, BigInteger fee) {
    return proceeds.compareTo(fee) >= 0
        ? Optional.empty()
        : Optional.of(
            new Refused(
                Refusal.BALANCE_TOO_LOW,
                "The fee is %s, but the app pays only %s to the user's executor"
                    .formatted(fee, proceeds)));
  }
}
