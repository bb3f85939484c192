package network.superblock.relayer.quotes;

import java.math.BigInteger;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.client.ApiException;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.Revert;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.relayer.RelayView;
import network.superblock.relayer.domain.escrow.RefundCost;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Refusal;
import network.superblock.relayer.domain.terms.Failure.Refused;
import network.superblock.relayer.domain.terms.OrderCost;
import network.superblock.relayer.domain.terms.Terms;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.relayer.orders.Deployments;
import network.superblock.relayer.quotes.OrderSimulation.Fails;
import network.superblock.relayer.quotes.OrderSimulation.Succeeds;
import network.superblock.relayer.xts.NetworkFailures;
import network.superblock.relayer.xts.QueueClient;
import org.springframework.stereotype.Component;

/** Quotes orders without reserving a relayer key. Thread-safe. */
@Component
public final class OrderQuotes {

  /** The most that an on-chain order's {@code uint96} can state. */
  private static final BigInteger MAX_REFUND_FEE = BigInteger.TWO.pow(96).subtract(BigInteger.ONE);

  /** The response to a request for a quote. */
  public sealed interface Result {}

  /** The relayer would accept the order now. */
  public record Quoted(OrderQuote quote) implements Result {}

  public record NotQuoted(Failure cause) implements Result {}

  private final Terms terms;
  private final Deployments deployments;
  private final SigningKeys keys;
  private final QueueClient queue;
  private final RollupNodes nodes;
  private final OrderReads reads;
  private final RelayView view;
  private final InstantSource clock;

  public OrderQuotes(
      Terms terms,
      Deployments deployments,
      SigningKeys keys,
      QueueClient queue,
      RollupNodes nodes,
      OrderReads reads,
      RelayView view,
      InstantSource clock) {
    this.terms = terms;
    this.deployments = deployments;
    this.keys = keys;
    this.queue = queue;
    this.nodes = nodes;
    this.reads = reads;
    this.view = view;
    this.clock = clock;
  }

  /** Returns a fee quote for an unsigned order, or why the relayer would reject it. Blocks. */
  public Result quote(String caller, UnsignedOrder order) {
    try {
      var version = deployments.versionOf(order.spender());
      var refusal =
          version.isEmpty()
              ? Optional.of(Deployments.UNKNOWN_SPENDER)
              : refusalOf(order, version.get());
      if (refusal.isPresent()) {
        return new NotQuoted(refusal.get());
      }
      // An opened order cannot be refused, and further quotes would slow down the fills.
      if (order.opensOnchain() && view.isBehindOn(order.chainId())) {
        var detail = "The relayer has a backlog of on-chain orders. Back off and retry";
        return new NotQuoted(new Failure.Delayed(Failure.Delay.OVERLOADED, detail));
      }
      var calls = new QuoteCalls(order, version.orElseThrow());
      var sender = keys.addresses().getFirst();
      return price(
          new OrderSimulation(
              calls, caller, sender, terms.feeRecipient(), clock.instant(), queue, nodes, reads));
    } catch (ApiException e) {
      return new NotQuoted(NetworkFailures.of(e));
    } catch (NodeException | JsonRpcException _) {
      var detail = "The relayer cannot read rollup " + order.chainId();
      return new NotQuoted(new Failure.Delayed(Failure.Delay.ROLLUP_UNAVAILABLE, detail));
    }
  }

  private Optional<Failure> refusalOf(UnsignedOrder order, AppContracts version) {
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

  private Result price(OrderSimulation simulation) {
    var order = simulation.calls().order();
    var rate = terms.rateOf(order.chainId(), order.feeToken()).orElseThrow();
    var nominalFee = order.proceedsToken() == null ? rate.min(BigInteger.ONE) : BigInteger.ZERO;
    return switch (simulation.run(nominalFee)) {
      case Fails(var reason) when order.token().equals(Address.ZERO) ->
          new NotQuoted(refusalForBalance(order, nominalFee).orElse(NetworkFailures.of(reason)));
      case Fails(var reason) -> new NotQuoted(NetworkFailures.of(reason));
      case Succeeds first -> price(simulation, first);
    };
  }

  private Result price(OrderSimulation simulation, Succeeds first) {
    var order = simulation.calls().order();
    var costWithMargin = first.cost().withMargin();
    var fee = terms.feeFor(order.chainId(), order.feeToken(), costWithMargin);
    var refusal =
        terms
            .refusalOf(costWithMargin)
            .or(() -> keys.balances().refusalOf(costWithMargin.maxByChain()))
            .or(() ->
                order.proceedsToken() == null
                    ? refusalForBalance(order, fee)
                    : first.proceeds().flatMap(it -> refusalForProceeds(it, fee)));
    if (refusal.isPresent()) {
      return new NotQuoted(refusal.get());
    }
    return switch (first.dependsOnFee() && fee.signum() > 0 ? simulation.run(fee) : first) {
      case Fails fails ->
          new NotQuoted(
              proceedsIn(fails)
                  .flatMap(it -> refusalForProceeds(it, fee))
                  .orElse(NetworkFailures.of(fails.reason())));
      case Succeeds exact ->
          simulation
              .objectionTo(exact, fee)
              .<Result>map(it -> new NotQuoted(NetworkFailures.of(it)))
              .orElseGet(() -> quoted(simulation.calls(), fee, first.cost(), exact));
    };
  }

  private Result quoted(QuoteCalls calls, BigInteger fee, OrderCost cost, Succeeds exact) {
    var order = calls.order();
    return new Quoted(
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
    var cost = reads.pricesAfter(chain, reads.head(chain)).now(RefundCost.MAX_GAS);
    var rate = terms.rateOf(chain, order.token()).orElse(BigInteger.ZERO);
    return new OrderCost(cost, Map.of()).feeAt(rate).min(input).min(MAX_REFUND_FEE);
  }

  /** Checks that the user can pay the order's amount plus the fee, which the simulation omits. */
  private Optional<Failure> refusalForBalance(UnsignedOrder order, BigInteger fee) {
    var isEther = order.token().equals(Address.ZERO);
    if (fee.signum() == 0 && !isEther) {
      return Optional.empty();
    }
    var node = nodes.client(order.chainId());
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

  private static Optional<Failure> refusalForProceeds(BigInteger proceeds, BigInteger fee) {
    return proceeds.compareTo(fee) >= 0
        ? Optional.empty()
        : Optional.of(
            new Refused(
                Refusal.BALANCE_TOO_LOW,
                "The fee is %s, but the app pays only %s to the user's executor"
                    .formatted(fee, proceeds)));
  }
}
