package network.superblock.protocol.sequencer;

import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.sequencer.SequencerEffect.Claim;
import network.superblock.protocol.sequencer.SequencerInput.ClaimRead;

/**
 * Whether this process is the rollup's one sequencer. It claims the next term in the vote topic,
 * and in the block topic once it has read that claim: so of two processes that claim the same term
 * only one gets as far as the block topic. Once it has read its claim in a topic, nothing of an
 * earlier process can follow there.
 */
final class SequencerElection {

  private enum Phase {
    READING,
    CLAIMING_VOTES,
    CLAIMING_BLOCKS,
    HELD,
    LOST
  }

  private final SequencerRules rules;
  private Phase phase = Phase.READING;
  private Term term = new Term(0);
  private Term termOfBlocks = new Term(0);

  SequencerElection(SequencerRules rules) {
    this.rules = rules;
  }

  /** The highest term that was claimed: this process's own once it has claimed one. */
  Term term() {
    return term;
  }

  boolean isHeld() {
    return phase == Phase.HELD;
  }

  boolean isLost() {
    return phase == Phase.LOST;
  }

  /** Whether a record of the block topic counts, which is read in order with the claims there. */
  boolean countsBlocksOf(Term writer) {
    return writer.compareTo(termOfBlocks) >= 0;
  }

  /** A record of the rollup has this term. */
  void note(Term writer) {
    if (phase == Phase.READING && writer.compareTo(term) > 0) term = writer;
  }

  /**
   * The topics are read up to their ends: claims a term above all in them. The time stands for
   * those whose records are older than what was read.
   */
  SequencerEffect claim(Instant now) {
    phase = Phase.CLAIMING_VOTES;
    term = new Term(Math.max(term.value(), now.toEpochMilli())).next();
    return claimIn(OwnTopic.VOTES);
  }

  /** Repeats an unanswered claim: readers refuse it as long as the rollup is not registered. */
  Optional<Claim> repeat() {
    return switch (phase) {
      case CLAIMING_VOTES -> Optional.of(claimIn(OwnTopic.VOTES));
      case CLAIMING_BLOCKS -> Optional.of(claimIn(OwnTopic.BLOCKS));
      case READING, HELD, LOST -> Optional.empty();
    };
  }

  /** What follows from a claim in a topic. */
  Optional<SequencerEffect> read(ClaimRead read, Instant now) {
    var claim = read.claim();
    if (read.topic() == OwnTopic.BLOCKS && countsBlocksOf(claim.term()))
      termOfBlocks = claim.term();
    int later = claim.term().compareTo(term);
    if (later == 0 && claim.process().equals(rules.process())) return readOwn(read.topic());
    if (later < 0) return Optional.empty();
    return switch (phase) {
      case READING -> {
        term = claim.term();
        yield Optional.empty();
      }
      // The other process was first, which may be dead by now.
      case CLAIMING_VOTES -> {
        term = claim.term();
        yield Optional.of(claim(now));
      }
      case CLAIMING_BLOCKS, HELD -> later == 0 ? Optional.empty() : Optional.of(lose(claim));
      case LOST -> Optional.empty();
    };
  }

  private Optional<SequencerEffect> readOwn(OwnTopic topic) {
    if (phase == Phase.CLAIMING_VOTES && topic == OwnTopic.VOTES) {
      phase = Phase.CLAIMING_BLOCKS;
      return Optional.of(claimIn(OwnTopic.BLOCKS));
    }
    if (phase == Phase.CLAIMING_BLOCKS && topic == OwnTopic.BLOCKS) phase = Phase.HELD;
    return Optional.empty();
  }

  private SequencerEffect lose(SequencerClaim claim) {
    phase = Phase.LOST;
    return new SequencerEffect.Report(new Alarm.Replaced(claim));
  }

  private Claim claimIn(OwnTopic topic) {
    return new Claim(topic, new SequencerClaim(rules.chain(), term, rules.process()));
  }
}
