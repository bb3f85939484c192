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
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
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

  private final OrderTerms terms;
  private final AppContracts accounts;
  private final Address bridge;

  /** Sends the other rollups' legs. The user must not, because senders pass as valid receivers. */
  private final Address sender;

  private final KeyFunds funds;
  private final SuperblockClient network;

  OrderQuotes(RelayerProperties settings, KeyFunds funds, SuperblockClient network) {
    this.terms = new OrderTerms(settings);
    this.accounts = AppContracts.newest(settings.mailbox());
    this.bridge = accounts.bridge();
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
      // Ask the queue before reading any rollup, so that a refusal for overload is cheap.
      var prepared = simulate(caller, stepsOf(order, /* resetsAllowance= */ false));
      if (!prepared.wouldCommit() && isUsersOwn(order) && hasApprovedBridge(order)) {
        prepared = simulate(caller, stepsOf(order, /* resetsAllowance= */ true));
      }
      return prepared.wouldCommit()
          ? price(order, prepared)
          : new RelayResult.WouldFail(requireNonNull(prepared.reason()));
    } catch (ApiException.Refused e) {
      return NetworkFailures.ofPreparation(e);
    } catch (NodeException _) {
      return new RelayResult.Unavailable("The relayer cannot read rollup " + order.chainId());
    }
  }

  private PreparedXt simulate(String caller, UnsignedXt steps) {
    return network.xts().prepareFor(caller, /* checkFunds= */ false, steps);
  }

  /** Returns whether the bridge takes an order's request as the user's own, for its account. */
  private boolean isUsersOwn(UnsignedOrder order) {
    return order.app().equals(bridge) && BridgeContract.isSendAndCall(order.data());
  }

  private UnsignedXt stepsOf(UnsignedOrder order, boolean resetsAllowance) {
    var executor = accounts.executorOf(order.user());
    var calls = new ArrayList<UnsignedCall>();
    var caller = isUsersOwn(order) ? order.user() : executor;
    // Simulate the transfer of the user's tokens to the contract that runs their order. If the
    // fee comes on top, transfer at least one unit, as some tokens revert on zero transfers.
    var rate = terms.settings().rateOf(order.chainId(), order.feeToken()).orElseThrow();
    var taken =
        order.proceedsToken() == null
            ? order.amount().max(rate.min(BigInteger.ONE))
            : order.amount();
    calls.add(UnsignedCall.of(order.user(), order.token(), TokenContract.transfer(caller, taken)));
    if (resetsAllowance) {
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

  private RelayResult price(UnsignedOrder order, PreparedXt prepared) {
    var legs = requireNonNull(prepared.legs());
    var results = legs.getFirst().results().reversed();
    var atHome = OrderGas.AT_HOME + Objects.requireNonNullElse(order.signatureGas(), 0L) * 3 / 2;
    var cost = OrderCost.of(legs);
    for (var leg : legs) {
      cost = cost.plus(leg, 0, leg.chainId().equals(order.chainId()) ? atHome : OrderGas.ELSEWHERE);
    }
    var costWithMargin = cost.withMargin();
    var quote =
        new OrderQuote(
            terms.feeFor(order.chainId(), order.feeToken(), costWithMargin),
            terms.feeFor(order.chainId(), order.feeToken(), cost),
            results.get(order.proceedsToken() == null ? 0 : 1).returnData(),
            prepared.quote());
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
