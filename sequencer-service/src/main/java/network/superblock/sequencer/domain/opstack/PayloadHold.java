package network.superblock.sequencer.domain.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Delays the response to op-node's getPayload until the publisher or the partner responds to the
 * withdrawal of a vote. After a long delay, the sequencer pauses voting. See docs/spec/op-stack.md,
 * "Holding a block".
 */
final class PayloadHold {

  /** Holding getPayload longer than this pauses voting. Shorter delays are normal under load. */
  private static final Duration LONG_HOLD = Duration.ofMillis(500);

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /** When op-node's getPayload began waiting for the publisher to respond to the pending vote. */
  private Optional<Instant> since = Optional.empty();

  private Instant lastSeen = Instant.MIN;
  private boolean isCutShort;
  private boolean wasBlockHeldLong;
  private Duration nextPause = FIRST_PAUSE;
  private Instant pausedUntil = Instant.MIN;

  /**
   * Tracks how long op-node's getPayload has waited for the decision on a vote. The timer restarts
   * if this process was frozen, because the decision may have arrived but not been read yet.
   *
   * @param isPayloadRequested whether op-node is waiting for a block
   */
  void update(boolean isPayloadRequested, Instant now) {
    var wasPaused = holds() && now.isAfter(lastSeen.plus(LONG_HOLD.multipliedBy(2)));
    if (wasPaused || (isPayloadRequested && since.isEmpty())) {
      since = Optional.of(now);
    }
    lastSeen = now;
  }

  /**
   * Stops delaying op-node's getPayload once the publisher has responded to the vote. After a long
   * delay, voting pauses, each time for twice as long up to a limit.
   */
  void end(Instant now) {
    if (isLong(now) || isCutShort) {
      wasBlockHeldLong = true;
      pausedUntil = now.plus(nextPause);
      nextPause = Collections.min(List.of(nextPause.multipliedBy(2), LONGEST_PAUSE));
    }
    since = Optional.empty();
    isCutShort = false;
  }

  /** Counts the current hold as long, because only the partner's response keeps it short. */
  void cutShort() {
    isCutShort = holds();
  }

  /**
   * Handles a new block. If the sequencer voted during that block and the publisher responded
   * promptly, resets the exponential backoff that pauses voting after slow responses.
   */
  void blockMade(boolean hadVote) {
    if (hadVote && since.isEmpty() && !wasBlockHeldLong) {
      nextPause = FIRST_PAUSE;
    }
    wasBlockHeldLong = false;
  }

  /** Returns whether the publisher has been unresponsive for longer than normal load explains. */
  boolean isLong(Instant now) {
    return since.filter(start -> now.isAfter(start.plus(LONG_HOLD))).isPresent();
  }

  boolean holds() {
    return since.isPresent();
  }

  boolean pausesVotes(Instant now) {
    return now.isBefore(pausedUntil);
  }

  Stream<Instant> wakeTimes() {
    return Stream.of(pausedUntil, holds() ? lastSeen.plus(LONG_HOLD) : Instant.MIN);
  }
}
