package network.superblock.sequencer.domain.voting;

import java.time.Duration;
import java.time.Instant;

/**
 * The window before each block in which a sequencer executes and votes on bundles. See
 * docs/policy/budgets.md, "Time for voting".
 *
 * @param start the parent block's timestamp
 * @param end {@link #MARGIN} before the block is due
 */
public record VotingTime(Instant start, Instant end) {

  /** Voting ends this long before a block is due, because a later vote would rarely commit. */
  public static final Duration MARGIN = Duration.ofMillis(200);

  Duration length() {
    return Duration.between(start, end);
  }

  /** Returns whether more than half of the voting time was left at {@code moment}. */
  public boolean isEarly(Instant moment) {
    return moment.isBefore(start.plus(length().dividedBy(2)));
  }
}
