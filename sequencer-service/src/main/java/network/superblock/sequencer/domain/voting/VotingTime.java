package network.superblock.sequencer.domain.voting;

import java.time.Duration;
import java.time.Instant;

/**
 * The time in which a sequencer tests bundles and votes for one block. See docs/policy/budgets.md,
 * "Time for voting".
 *
 * @param start the parent's timestamp
 * @param end {@link #MARGIN} before the block is due
 */
public record VotingTime(Instant start, Instant end) {

  /** A vote that is cast within this time before its block is due would rarely commit. */
  public static final Duration MARGIN = Duration.ofMillis(200);

  Duration length() {
    return Duration.between(start, end);
  }

  /** Returns whether more than half of the voting time was left at {@code moment}. */
  public boolean isEarly(Instant moment) {
    return moment.isBefore(start.plus(length().dividedBy(2)));
  }
}
