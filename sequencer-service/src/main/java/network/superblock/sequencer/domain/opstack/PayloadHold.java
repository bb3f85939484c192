package network.superblock.sequencer.domain.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.sequencer.domain.api.OpRules;

/**
 * Holds op-node's getPayload until the log has answered an open vote, and pauses the votes after a
 * long hold. Only an operator's limit ends a hold sooner, and the vote is then in doubt. See
 * docs/spec/op-stack.md, "Holding a block".
 */
final class PayloadHold {

  /** A shorter hold is normal on a busy machine, and pauses no votes. */
  private static final Duration LONG_HOLD = Duration.ofMillis(500);

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private final OpRules rules;
  private Optional<Duration> limit;

  /** The first getPayload that came during the current silence. */
  private Optional<Instant> since = Optional.empty();

  private Instant lastSeen = Instant.MIN;
  private boolean wasBlockHeldLong;
  private Duration nextPause = FIRST_PAUSE;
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

  /** Ends the hold when the log has answered. Each long hold pauses the votes for twice as long. */
  void end(Instant now) {
    if (isLong(now)) {
      wasBlockHeldLong = true;
      pausedUntil = now.plus(nextPause);
      nextPause = Collections.min(List.of(nextPause.multipliedBy(2), LONGEST_PAUSE));
    }
    since = Optional.empty();
  }

  /**
   * Notes a new block. If it had a vote and no long hold, the publisher is quick again, and the
   * next pause is the shortest.
   */
  void blockMade(boolean hadVote) {
    if (hadVote && since.isEmpty() && !wasBlockHeldLong) {
      nextPause = FIRST_PAUSE;
    }
    wasBlockHeldLong = false;
  }

  /** Says whether the log's silence has lasted longer than a busy machine explains. */
  boolean isLong(Instant now) {
    return since.filter(start -> now.isAfter(start.plus(LONG_HOLD))).isPresent();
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
