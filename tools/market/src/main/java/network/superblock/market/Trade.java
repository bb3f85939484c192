package network.superblock.market;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.protocol.XtId;

/**
 * One swap or transfer between the rollups, as its user has seen it.
 *
 * @param missesMinimum whether it is a swap that asks for more than the pool pays, and so must fail
 * @param sentAt when the user arrived, or else began the trade
 * @param turnedAwayAt when the network first told the user to come back later
 * @param endedAt when the user read the outcome
 * @param xt the last xT that carried it; empty if the user knows of none
 * @param attempts how often its xTs have started
 * @param gas what its legs use together; 0 unless the event {@code COMMITTED} had results
 * @param setbacks names each failed attempt, refusal and missing answer, such as {@code ABORTED
 *     VOTED_DOWN EXECUTION_FAILED} or {@code overloaded}, but not the repetitions within the
 *     client's back-off
 */
public record Trade(
    TraderRole role,
    boolean missesMinimum,
    Instant sentAt,
    Optional<Instant> turnedAwayAt,
    Instant endedAt,
    Outcome outcome,
    Optional<XtId> xt,
    int attempts,
    long gas,
    List<String> setbacks) {

  /** Says how a trade has ended. */
  public enum Outcome {
    /** The user has read a commit. Only the {@link Books} show whether the xT broke later. */
    COMMITTED,
    /** The queue took the xT, which then aborted or expired. */
    FAILED,
    /** The queue or the relayer has refused it for good. */
    REFUSED,
    /** The user gave up before the network had prepared it, or taken its order. */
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
