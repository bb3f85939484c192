package network.superblock.relayer.domain.relay;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Decides which requests may skip their simulation. An xT that fails costs no gas, but it occupies
 * a signing key and takes reputation from the user that it names. See docs/operators/relayer.md,
 * "Requests with a quote".
 */
public final class SkipRule {

  /** How long all requests of a caller are simulated after one of their xTs has failed. */
  public static final Duration DISTRUST = Duration.ofMinutes(1);

  /**
   * How long an estimate stands in for a simulation. An xT takes about as long to commit, so such a
   * transaction is hardly more likely to fail than one that was simulated again.
   */
  public static final Duration ESTIMATE_LIFETIME = Duration.ofSeconds(3);

  /** The result of an earlier simulation that has the shape of a request. */
  public sealed interface Quote {}

  public record NoQuote() implements Quote {}

  /**
   * A quote that a user has sent with an order.
   *
   * @param callsContractFirst whether a token's permit or a smart wallet runs before the signature
   *     is verified. It could imitate the error by which one call shows that the order is valid
   */
  public record OrderQuote(boolean callsContractFirst) implements Quote {}

  /** The relayer's own gas estimate of exactly this call, for this caller. */
  public record Estimate(Instant at) implements Quote {}

  /** When each distrusted caller's xT has last failed, oldest first. */
  private final SequencedMap<String, Instant> failures = new LinkedHashMap<>();

  /** Returns whether an attempt may build its xT from a quote, if the quote's price is accepted. */
  boolean allows(Attempt attempt, Instant now) {
    var isTrusted =
        now.isAfter(failures.getOrDefault(attempt.relay().caller(), Instant.MIN).plus(DISTRUST));
    return isTrusted
        && attempt.purpose() != Purpose.RETRY
        && switch (attempt.authorization().quote()) {
          case NoQuote _ -> false;
          case OrderQuote(var callsContractFirst) ->
              !callsContractFirst && attempt.user().isPresent();
          case Estimate(var at) -> !now.isAfter(at.plus(ESTIMATE_LIFETIME));
        };
  }

  /** Records that a caller's xT has aborted or expired. */
  void failed(String caller, Instant now) {
    failures.putLast(caller, now);
    while (now.isAfter(failures.firstEntry().getValue().plus(DISTRUST))) {
      failures.pollFirstEntry();
    }
  }
}
