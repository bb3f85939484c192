package network.superblock.relayer;

import java.time.Instant;
import java.util.Optional;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.SignedOrder;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.relayer.RelayResult.Refusal;
import network.superblock.relayer.RelayResult.Refused;

/** Decides whether the relayer takes an order, before it spends a simulation on it. */
record OrderTerms(RelayerProperties settings) {

  Optional<Refused> refusalOf(SignedOrder signed, Instant now) {
    if (!serves(signed.chainId())) {
      return Optional.of(notServed(signed.chainId()));
    }
    var token = signed.permit().permitted().token();
    var fee = settings.feeFor(signed.chainId(), token);
    if (fee.isEmpty()) {
      return refused(
          Refusal.TOKEN_NOT_ACCEPTED,
          "The relayer takes no fee in %s. GET /api/v1/relayer lists its tokens".formatted(token));
    }
    if (!signed.order().relayer().equals(Address.fromHex(settings.feeRecipient()))) {
      return refused(
          Refusal.WRONG_RELAYER, "The order's relayer must be " + settings.feeRecipient());
    }
    if (signed.order().fee().compareTo(fee.get()) < 0) {
      return refused(
          Refusal.FEE_TOO_LOW,
          "The order's fee is %s, and the relayer asks for %s"
              .formatted(signed.order().fee(), fee.get()));
    }
    if (signed.deadline().isBefore(now.plus(ApiLimits.LEAST_ORDER_LIFETIME))) {
      return refused(
          Refusal.DEADLINE_TOO_NEAR,
          "The order has expired, or will in less than %d seconds. Sign a new one"
              .formatted(ApiLimits.LEAST_ORDER_LIFETIME.toSeconds()));
    }
    return Optional.empty();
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
