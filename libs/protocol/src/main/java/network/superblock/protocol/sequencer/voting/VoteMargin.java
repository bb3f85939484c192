package network.superblock.protocol.sequencer.voting;

import java.time.Duration;
import java.time.Instant;

/**
 * Learns how long a vote takes to commit, so that the sequencer casts none that it would have to
 * withdraw. Such a vote only keeps the block store busy while the next one waits. See
 * docs/policy/budgets.md, "Time for voting".
 */
public final class VoteMargin {

  /** The sequencer casts no vote when a block is due within this time. */
  public static final Duration LEAST = Duration.ofMillis(200);

  private Instant votedAt = Instant.MIN;
  private int votedLegs = 1;
  private Duration commitTime = Duration.ZERO;
  private int committedLegs = 1;

  /**
   * Returns how long before the next block a vote must be cast. The first bundle of a block gets no
   * better chance by waiting, so it votes until the last moment, and keeps the estimate fresh.
   *
   * @param legs how many legs the candidate block holds
   * @param drafted how many of them have committed already
   */
  public Duration before(int legs, int drafted) {
    // A part of the time does not depend on the size, so the estimate at most doubles.
    var expected =
        commitTime
            .multipliedBy(Math.clamp(legs, committedLegs, 2 * committedLegs))
            .dividedBy(committedLegs);
    return drafted == 0 || expected.compareTo(LEAST) < 0 ? LEAST : expected;
  }

  public void voted(int legs, Instant now) {
    votedAt = now;
    votedLegs = legs;
  }

  /** Notes that the last vote has committed. */
  public void committed(Instant now) {
    commitTime = Duration.between(votedAt, now);
    committedLegs = votedLegs;
  }
}
