package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.abi.AbiWord;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Quotes orders without reserving a relayer key. The {@code Orders} contract would reject an
 * unsigned order, so a quote simulates the order's token transfer and calls directly. Thread-safe.
 */
@Component
public final class OrderQuotes {

  /**
   * The gas that a fee quote adds, on the rollup where an order starts, for steps that it cannot
   * simulate: the Permit2 transfer, the fee payment, the check of the minimum output, and the setup
   * for a first-time user.
   */
  private static final long GAS_AT_HOME = 200_000;

  /**
   * The gas that a fee quote adds on each rollup other than the one where the order starts. It
   * covers a possible check there that the user has received the order's minimum output.
   */
  private static final long GAS_ELSEWHERE = 90_000;

  private final OrderTerms terms;
  private final Address orders;
  private final Address bridge;

  /** Sends the other rollups' legs. The user must not, because senders pass as valid receivers. */
  private final Address sender;

  private final KeyFunds funds;
  private final SuperblockClient network;

  OrderQuotes(RelayerProperties settings, KeyFunds funds, SuperblockClient network) {
    this.terms = new OrderTerms(settings);
    this.orders = OrdersContract.address(settings.mailbox());
    this.bridge = BridgeContract.address(settings.mailbox());
    this.sender = settings.signingKeys().getFirst().address();
    this.funds = funds;
    this.network = network;
  }

  /** Returns a fee quote for an unsigned order, or the reason why the relayer would reject it. */
  public Mono<RelayResult> quote(String caller, UnsignedOrder order) {
    return Mono.fromFuture(() ->
            CompletableFuture.supplyAsync(
                () -> computeQuote(caller, order), Thread::startVirtualThread))
        .timeout(
            ApiLimits.RELAYER_TIMEOUT,
            Mono.just(new RelayResult.Busy("The relayer has no quote yet. Retry the request")));
  }

  private RelayResult computeQuote(String caller, UnsignedOrder order) {
    var refusal = terms.refusalOf(order.chainId(), order.feeToken());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    try {
      var prepared = network.xts().prepareFor(caller, /* checkFunds= */ false, stepsOf(order));
      return prepared.wouldCommit()
          ? price(order, requireNonNull(prepared.legs()))
          : new RelayResult.WouldFail(requireNonNull(prepared.reason()));
    } catch (ApiException.Refused e) {
      return NetworkFailures.ofPreparation(e);
    } catch (NodeException _) {
      return new RelayResult.Unavailable("The relayer cannot read rollup " + order.chainId());
    }
  }

  private UnsignedXt stepsOf(UnsignedOrder order) {
    var executor =
        network.rollup(order.chainId()).read(orders, OrdersContract.executorOf(order.user()));
    var calls = new ArrayList<UnsignedCall>();
    // The bridge takes an order's request as the user's own, so only the user reaches its account.
    var caller =
        order.app().equals(bridge) && BridgeContract.isSendAndCall(order.data())
            ? order.user()
            : executor;
    // Simulate the transfer of the user's tokens to the contract that runs their order. If the
    // fee comes on top, transfer at least one unit, as some tokens revert on zero transfers.
    var rate = terms.settings().rateOf(order.chainId(), order.feeToken()).orElseThrow();
    var taken =
        order.proceedsToken() == null
            ? order.amount().max(rate.min(BigInteger.ONE))
            : order.amount();
    calls.add(UnsignedCall.of(order.user(), order.token(), TokenContract.transfer(caller, taken)));
    if (caller.equals(order.user()) && hasApprovedBridge(order)) {
      // Tokens like USDT refuse to replace an allowance, and tokens like BNB refuse a needless
      // zero.
      calls.add(
          UnsignedCall.of(caller, order.token(), TokenContract.approve(bridge, BigInteger.ZERO)));
    }
    calls.add(
        UnsignedCall.of(caller, order.token(), TokenContract.approve(order.app(), order.amount())));
    calls.add(UnsignedCall.of(caller, order.app(), order.data()));
    if (order.proceedsToken() != null) {
      calls.add(
          UnsignedCall.of(
              caller, order.proceedsToken(), TokenContract.balanceOf(executor).input()));
    }
    return new UnsignedXt(List.of(new UnsignedLeg(order.chainId(), calls)), null, sender);
  }

  private boolean hasApprovedBridge(UnsignedOrder order) {
    return network
            .rollup(order.chainId())
            .read(order.token(), TokenContract.allowance(order.user(), bridge))
            .signum()
        > 0;
  }

  private RelayResult price(UnsignedOrder order, List<PreparedLeg> legs) {
    var results = legs.getFirst().results().reversed();
    var atHome = GAS_AT_HOME + Objects.requireNonNullElse(order.signatureGas(), 0L) * 3 / 2;
    var cost = OrderCost.of(legs);
    for (var leg : legs) {
      cost = cost.plus(leg, 0, leg.chainId().equals(order.chainId()) ? atHome : GAS_ELSEWHERE);
    }
    var costWithMargin = cost.withMargin();
    var quote =
        new OrderQuote(
            terms.feeFor(order.chainId(), order.feeToken(), costWithMargin),
            terms.feeFor(order.chainId(), order.feeToken(), cost),
            results.get(order.proceedsToken() == null ? 0 : 1).returnData());
    return terms
        .refusalOf(costWithMargin)
        .map(RelayResult.class::cast)
        .or(() -> funds.refusalOf(costWithMargin.maxByChain()))
        .or(() ->
            order.proceedsToken() == null
                ? refusalForBalance(order, quote.fee())
                : refusalForProceeds(results.getFirst().returnData(), quote.fee()))
        .orElse(new RelayResult.Quoted(quote));
  }

  /** Checks that the user can pay the order's amount plus the fee, which the simulation omits. */
  private Optional<RelayResult> refusalForBalance(UnsignedOrder order, BigInteger fee) {
    if (fee.signum() == 0) {
      return Optional.empty();
    }
    var balance =
        network.rollup(order.chainId()).read(order.token(), TokenContract.balanceOf(order.user()));
    return balance.compareTo(order.amount().add(fee)) >= 0
        ? Optional.empty()
        : Optional.of(
            new RelayResult.Refused(
                RelayResult.Refusal.BALANCE_TOO_LOW,
                "The order needs %s of the token and a fee of %s, but the user has %s"
                    .formatted(order.amount(), fee, balance)));
  }

  /** Checks that the executor's balance after the app's call covers the fee. */
  private static Optional<RelayResult> refusalForProceeds(Bytes balance, BigInteger fee) {
    var proceeds =
        new BigInteger(1, balance.slice(0, Math.min(balance.size(), AbiWord.SIZE)).toArray());
    return proceeds.compareTo(fee) >= 0
        ? Optional.empty()
        : Optional.of(
            new RelayResult.Refused(
                RelayResult.Refusal.BALANCE_TOO_LOW,
                "The fee is %s, but the app pays only %s to the user's executor"
                    .formatted(fee, proceeds)));
  }
}
