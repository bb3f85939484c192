package network.superblock.relayer;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;
import network.superblock.api.ApiLimits;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.relayer.RelayResult.Refusal;
import network.superblock.relayer.RelayResult.Refused;

/** Decides whether the relayer takes an order. Quotes and all orders pass the same checks. */
record OrderTerms(RelayerProperties settings) {

  /** Checks that the relayer supports an order's source rollup and fee token. */
  Optional<Refused> refusalOf(ChainId chain, Address token) {
    if (!serves(chain)) {
      return Optional.of(notServed(chain));
    }
    if (settings.rateOf(chain, token).isEmpty()) {
      return refused(
          Refusal.TOKEN_NOT_ACCEPTED,
          "The relayer takes no fee in %s. GET /api/v1/relayer lists its tokens".formatted(token));
    }
    return Optional.empty();
  }

  /** Rejects a simulated order that reaches an unsupported rollup or costs the relayer too much. */
  Optional<Refused> refusalOf(OrderCost cost) {
    for (var chain : cost.maxByChain().keySet()) {
      if (!serves(chain)) {
        return Optional.of(notServed(chain));
      }
    }
    if (cost.maxTotal().amount().compareTo(settings.maxCost()) > 0) {
      return refused(
          Refusal.TOO_MUCH_GAS,
          "The xT may cost %s wei, and the relayer pays %s at most"
              .formatted(cost.maxTotal(), settings.maxCost()));
    }
    return Optional.empty();
  }

  /** Checks that an order's simulated gas cost is within the limit and covered by its fee. */
  Optional<Refused> refusalOf(AuthorizedOrder authorized, OrderCost cost) {
    var fee = feeFor(authorized.chainId(), authorized.feeToken(), cost);
    return refusalOf(cost)
        .or(() ->
            authorized.order().fee().compareTo(fee) < 0
                ? refused(
                    Refusal.FEE_TOO_LOW,
                    "The order's fee is %s, and its gas costs %s now"
                        .formatted(authorized.order().fee(), fee))
                : Optional.empty());
  }

  /** Checks an order before the relayer spends a simulation on it. */
  Optional<Refused> refusalOf(AuthorizedOrder authorized, Instant now) {
    var ofToken = refusalOf(authorized.chainId(), authorized.feeToken());
    if (ofToken.isPresent()) {
      return ofToken;
    }
    if (!authorized.order().relayer().equals(settings.feeRecipient())) {
      return refused(
          Refusal.WRONG_RELAYER, "The order's relayer must be " + settings.feeRecipient());
    }
    if (authorized.deadline().isBefore(now.plus(ApiLimits.MIN_ORDER_LIFETIME))) {
      return refused(
          Refusal.DEADLINE_TOO_NEAR,
          "The order has expired, or will in less than %d seconds. Sign a new one"
              .formatted(ApiLimits.MIN_ORDER_LIFETIME.toSeconds()));
    }
    return Optional.empty();
  }

  /** Converts an order's gas cost into a fee in a token. Throws if the token is not accepted. */
  BigInteger feeFor(ChainId chain, Address token, OrderCost cost) {
    return cost.feeAt(settings.rateOf(chain, token).orElseThrow());
  }

  boolean serves(ChainId chain) {
    return settings.chains().contains(chain.value());
  }

  Refused notServed(ChainId chain) {
    return new Refused(
        Refusal.CHAIN_NOT_SERVED,
        "The relayer does not pay on rollup %s, but only on %s"
            .formatted(chain, settings.chains()));
  }

  private static Optional<Refused> refused(Refusal refusal, String detail) {
    return Optional.of(new Refused(refusal, detail));
  }
}
