package network.superblock.protocol.sequencer;

import java.time.Duration;
import java.time.Instant;

/**
 * Learns how long a vote takes to commit, so that the sequencer casts none that it would have to
 * withdraw. Such a vote only keeps the block store busy while the next one waits. See
 * docs/protocol.md, Q3 and "Overload".
 */
final class VoteMargin {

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
  Duration before(int legs, int drafted) {
    // A part of the time does not depend on the size, so the estimate at most doubles.
    var expected =
        commitTime
            .multipliedBy(Math.clamp(legs, committedLegs, 2 * committedLegs))
            .dividedBy(committedLegs);
    return drafted == 0 || expected.compareTo(SequencerRules.VOTE_MARGIN) < 0
        ? SequencerRules.VOTE_MARGIN
        : expected;
  }

  void voted(int legs, Instant now) {
    votedAt = now;
    votedLegs = legs;
  }

  /** Notes that the last vote has committed. */
  void committed(Instant now) {
    commitTime = Duration.between(votedAt, now);
    committedLegs = votedLegs;
  }
}
