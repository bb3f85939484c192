package network.superblock.protocol.sequencer.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.protocol.sequencer.api.OpRules;

/**
 * Decides how long op-node's getPayload waits for the log, how long the doubt lasts afterwards, and
 * how long voting then pauses. One silence of the log holds only one block.
 */
final class PayloadHold {

  /** A shorter hold is normal on a busy machine, and pauses no votes. */
  private static final Duration LONG_HOLD = Duration.ofMillis(500);

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /** After votes have run this long without a long hold, the next pause is the shortest again. */
  private static final Duration QUIET_TIME = Duration.ofMinutes(1);

  private final OpRules rules;
  private Optional<Duration> limit;

  /** The first getPayload that came during the current silence. */
  private Optional<Instant> since = Optional.empty();

  private Instant lastSeen = Instant.MIN;
  private Duration pause = Duration.ZERO;
  private Instant pausedUntil = Instant.MIN;

  PayloadHold(OpRules rules) {
    this.rules = rules;
    this.limit = rules.maxBlockDelay();
  }

  /** Removes the time limit, so that only the log's answer ends a hold. */
  void liftLimit() {
    limit = Optional.empty();
  }

  /**
   * Begins or continues the hold while the vote has no answer. A process that was paused may only
   * have yet to read the answer, so its hold begins anew.
   *
   * @param isAsked whether op-node waits for a block
   */
  void goOn(boolean isAsked, Instant now) {
    var wasPaused = holds(lastSeen) && now.isAfter(lastSeen.plus(LONG_HOLD.multipliedBy(2)));
    if (wasPaused || (isAsked && since.isEmpty())) {
      since = Optional.of(now);
    }
    lastSeen = now;
  }

  /**
   * Ends the hold when the log has answered. After a long hold votes pause, and the pause doubles
   * if that soon happens again.
   */
  void end(Instant now) {
    if (since.isPresent() && now.isAfter(since.get().plus(LONG_HOLD))) {
      pause =
          since.get().isAfter(pausedUntil.plus(QUIET_TIME))
              ? FIRST_PAUSE
              : Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
      pausedUntil = now.plus(pause);
    }
    since = Optional.empty();
  }

  boolean holds(Instant now) {
    return since.isPresent() && endsAt().map(now::isBefore).orElse(true);
  }

  /**
   * Whether the unanswered vote counts as in doubt now. The doubt begins before the hold ends, so
   * that its first block is ready in time.
   */
  boolean isInDoubt(Instant now) {
    return endsAt()
        .filter(end -> !now.isBefore(end.minus(OpProduction.POOL_PATIENCE)))
        .filter(end -> now.isBefore(end.plus(rules.maxDoubt())))
        .isPresent();
  }

  boolean pausesVotes(Instant now) {
    return now.isBefore(pausedUntil);
  }

  Stream<Instant> alarms() {
    return Stream.concat(
        Stream.of(pausedUntil, holds(lastSeen) ? lastSeen.plus(LONG_HOLD) : Instant.MIN),
        endsAt().stream().flatMap(end -> Stream.of(end.minus(OpProduction.POOL_PATIENCE), end)));
  }

  private Optional<Instant> endsAt() {
    return since.flatMap(start -> limit.map(start::plus));
  }
}
