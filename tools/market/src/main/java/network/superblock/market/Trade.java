package network.superblock.market;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.protocol.XtId;

/**
 * One cross-rollup swap or transfer, as its user saw it.
 *
 * @param missesMinimum whether the swap demands more than the pool pays, and so must fail
 * @param sentAt when the user arrived or started the trade
 * @param firstRejectedAt when the network first rejected the user because of overload
 * @param endedAt when the user read the outcome
 * @param xt the trade's last xT; empty if the user knows of none
 * @param attempts how often a vote on its xTs was started
 * @param gas the total gas of the legs; 0 unless the {@code COMMITTED} event had results
 * @param setbacks each failed attempt, rejection and missing response, such as {@code ABORTED
 *     VOTED_DOWN EXECUTION_FAILED} or {@code overloaded}, excluding the client's own retries
 */
public record Trade(
    TraderRole role,
    boolean missesMinimum,
    Instant sentAt,
    Optional<Instant> firstRejectedAt,
    Instant endedAt,
    Outcome outcome,
    Optional<XtId> xt,
    int attempts,
    long gas,
    List<String> setbacks) {

  /** Says how a trade has ended. */
  public enum Outcome {
    /** The user was told that the xT committed, which does not prove that all legs executed. */
    COMMITTED,
    /**
     * The queue accepted the xT, which then aborted or expired; or an on-chain order was refunded.
     */
    FAILED,
    /** The queue or the relayer rejected the trade permanently. */
    REFUSED,
    /** The user gave up before the network had prepared the xT or accepted the order. */
    ABANDONED
  }

  public Trade {
    setbacks = List.copyOf(setbacks);
  }

  /** Returns how long the user has waited for the outcome. */
  public Duration time() {
    return Duration.between(sentAt, endedAt);
  }

  public boolean committedWithin(Duration limit) {
    return committed() && time().compareTo(limit) <= 0;
  }

  public boolean committed() {
    return outcome == Outcome.COMMITTED;
  }
}
