package network.superblock.relayer.domain.terms;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.terms.Failure.Refusal;
import network.superblock.relayer.domain.terms.Failure.Refused;

/**
 * Decides whether the relayer takes an order. Quotes and all orders pass the same checks.
 *
 * @param rates the token units that the relayer charges per ether of gas
 * @param maxCost the most that one xT may cost, and the hourly limit of each budget for refunds
 * @param sponsorBudget the most that sponsored xTs may cost on a rollup in an hour
 * @param minLifetime how far an order's deadline must be ahead
 */
public record Terms(
    List<ChainId> chains,
    Address feeRecipient,
    Map<Token, BigInteger> rates,
    boolean otherTokensFree,
    Wei maxCost,
    Wei sponsorBudget,
    Duration minLifetime) {

  /** No order uses less gas on its own rollup. */
  private static final long LEAST_GAS = 100_000;

  /** A token on one rollup. The zero address stands for ether. */
  public record Token(ChainId chain, Address address) {}

  /** Returns the token units that the relayer charges per ether of gas; empty if not accepted. */
  public Optional<BigInteger> rateOf(ChainId chain, Address token) {
    return Optional.ofNullable(rates.get(new Token(chain, token)))
        .or(() -> Optional.of(OrderCost.ETHER).filter(_ -> token.equals(Address.ZERO)))
        .or(() -> Optional.of(BigInteger.ZERO).filter(_ -> otherTokensFree));
  }

  /** Returns what an amount of a token is worth to the relayer. A free token is worth nothing. */
  public Wei valueOf(ChainId chain, Address token, BigInteger amount) {
    return rateOf(chain, token)
        .filter(rate -> rate.signum() > 0)
        .map(rate -> new Wei(amount.multiply(OrderCost.ETHER).divide(rate)))
        .orElse(Wei.ZERO);
  }

  /** Checks that the relayer supports an order's source rollup and fee token. */
  public Optional<Failure> refusalOf(ChainId chain, Address token) {
    if (!chains.contains(chain)) {
      return Optional.of(notServed(chain));
    }
    return refusedIf(
        rateOf(chain, token).isEmpty(),
        Refusal.TOKEN_NOT_ACCEPTED,
        "The relayer takes no fee in %s. GET /api/v1/relayer lists its tokens",
        token);
  }

  /** Rejects an xT that reaches an unsupported rollup or costs the relayer too much. */
  public Optional<Failure> refusalOf(OrderCost cost) {
    return cost.maxByChain().keySet().stream()
        .filter(chain -> !chains.contains(chain))
        .map(this::notServed)
        .findFirst()
        .or(() ->
            refusedIf(
                cost.maxTotal().compareTo(maxCost) > 0,
                Refusal.TOO_MUCH_GAS,
                "The xT may cost %s wei, and the relayer pays %s at most",
                cost.maxTotal(),
                maxCost));
  }

  /** Checks that the cost of an order's xT is within the limit and covered by its fee. */
  public Optional<Failure> refusalOf(FeeOffer offer, OrderCost cost) {
    return refusalOf(cost).or(() -> refusalOfFee(offer, cost, ""));
  }

  /** Checks an order before the relayer spends a simulation on it. */
  public Optional<Failure> refusalOf(FeeOffer offer, Wei baseFee, Instant now) {
    var least = new OrderCost(baseFee.times(LEAST_GAS), Map.of());
    return refusalOf(offer.chain(), offer.token())
        .or(() ->
            refusedIf(
                !offer.relayer().equals(feeRecipient),
                Refusal.WRONG_RELAYER,
                "The order's relayer must be %s",
                feeRecipient))
        .or(() ->
            refusedIf(
                offer.deadline().isBefore(now.plus(minLifetime)),
                Refusal.DEADLINE_TOO_NEAR,
                "The order has expired, or will in less than %d seconds. Sign a new one",
                minLifetime.toSeconds()))
        .or(() -> refusalOfFee(offer, least, "more than "));
  }

  private Optional<Failure> refusalOfFee(FeeOffer offer, OrderCost cost, String bound) {
    var fee = feeFor(offer.chain(), offer.token(), cost);
    return refusedIf(
        offer.amount().compareTo(fee) < 0,
        Refusal.FEE_TOO_LOW,
        "The order's fee is %s, and its gas costs %s%s now",
        offer.amount(),
        bound,
        fee);
  }

  /** Converts an order's gas cost into a fee in a token. Throws if the token is not accepted. */
  public BigInteger feeFor(ChainId chain, Address token, OrderCost cost) {
    return cost.feeAt(rateOf(chain, token).orElseThrow());
  }

  public Failure notServed(ChainId chain) {
    return new Refused(
        Refusal.CHAIN_NOT_SERVED,
        "The relayer does not pay on rollup %s, but only on %s".formatted(chain, chains));
  }

  @SuppressWarnings("AnnotateFormatMethod") // A domain does not depend on Error Prone.
  private static Optional<Failure> refusedIf(
      boolean isBroken, Refusal refusal, String format, Object... values) {
    return isBroken
        ? Optional.of(new Refused(refusal, format.formatted(values)))
        : Optional.empty();
  }
}
