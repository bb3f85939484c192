package network.superblock.sequencer.domain;

import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.sequencer.domain.api.OwnTopic;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerEffect.Claim;
import network.superblock.sequencer.domain.api.SequencerInput.ClaimRead;
import network.superblock.sequencer.domain.api.SequencerRules;

/**
 * Elects this process as the rollup's only sequencer. The process writes a claim with a higher term
 * to Kafka's vote topic and, if no other process claimed that term first, to the block topic. A
 * claim fences earlier processes: readers ignore what they write after it.
 */
final class SequencerElection {

  private enum Phase {
    READING,
    CLAIMING_VOTES,
    CLAIMING_BLOCKS,
    HELD,
    /**
     * Another process has produced a block, so it may have taken over the sequencer role with a
     * claim that we have not read yet.
     */
    DOUBTED,
    /**
     * This process has resent its claim to the sequencer role, and waits to read it back from
     * Kafka. It still holds the role if it reads no claim of a successor before then.
     */
    CONFIRMING,
    LOST
  }

  private final SequencerRules rules;
  private Phase phase = Phase.READING;
  private Term term = new Term(0);
  private Term termOfBlocks = new Term(0);

  SequencerElection(SequencerRules rules) {
    this.rules = rules;
  }

  /** Returns the highest sequencer election term: this process's own once it has claimed one. */
  Term term() {
    return term;
  }

  boolean isHeld() {
    return phase == Phase.HELD || isDoubted();
  }

  boolean isDoubted() {
    return phase == Phase.DOUBTED || phase == Phase.CONFIRMING;
  }

  void doubt() {
    if (isHeld()) {
      phase = Phase.DOUBTED;
    }
  }

  boolean isLost() {
    return phase == Phase.LOST;
  }

  /**
   * Returns whether blocks written in this election term still count, which they do until a later
   * term is claimed in the block topic.
   */
  boolean countsBlocksOf(Term writer) {
    return writer.compareTo(termOfBlocks) >= 0;
  }

  /** Tracks the highest sequencer election term seen while replaying Kafka at startup. */
  void observeTerm(Term writer) {
    if (phase == Phase.READING && writer.compareTo(term) > 0) {
      term = writer;
    }
  }

  /** Returns the Kafka record with which this process must claim the sequencer role, if any. */
  Optional<Claim> claim(Instant now) {
    if (phase == Phase.DOUBTED) {
      phase = Phase.CONFIRMING;
      return repeat();
    }
    return phase == Phase.READING ? Optional.of(claimNextTerm(now)) : Optional.empty();
  }

  /**
   * Claims the sequencer role with a new, higher election term. The term is at least the Unix time
   * in milliseconds, so that it also exceeds old terms that this process has not read from Kafka.
   */
  private Claim claimNextTerm(Instant now) {
    phase = Phase.CLAIMING_VOTES;
    term = new Term(Math.max(term.value(), now.toEpochMilli())).next();
    return claimIn(OwnTopic.VOTES);
  }

  /**
   * Returns the pending claim to the sequencer role, if any, for resending. The first copy may have
   * been ignored, because Kafka readers drop a rollup's records until it is registered on L1.
   */
  Optional<Claim> repeat() {
    return switch (phase) {
      case CLAIMING_VOTES, CONFIRMING -> Optional.of(claimIn(OwnTopic.VOTES));
      case CLAIMING_BLOCKS -> Optional.of(claimIn(OwnTopic.BLOCKS));
      case READING, HELD, DOUBTED, LOST -> Optional.empty();
    };
  }

  /** Handles a claim to the sequencer role, and returns the resulting effect, if any. */
  Optional<SequencerEffect> read(ClaimRead read, Instant now) {
    var claim = read.claim();
    if (read.topic() == OwnTopic.BLOCKS && countsBlocksOf(claim.term())) {
      termOfBlocks = claim.term();
    }
    var later = claim.term().compareTo(term);
    if (later == 0 && claim.process().equals(rules.process())) {
      return readOwn(read.topic());
    }
    if (later < 0) {
      return Optional.empty();
    }
    return switch (phase) {
      case READING -> {
        term = claim.term();
        yield Optional.empty();
      }
      // Another process claimed the sequencer role first. That process may have died since, so try
      // again with a higher term.
      case CLAIMING_VOTES -> {
        term = claim.term();
        yield Optional.of(claimNextTerm(now));
      }
      case CLAIMING_BLOCKS, HELD, DOUBTED, CONFIRMING ->
          later == 0 ? Optional.empty() : Optional.of(lose(claim));
      case LOST -> Optional.empty();
    };
  }

  private Optional<SequencerEffect> readOwn(OwnTopic topic) {
    if (phase == Phase.CLAIMING_VOTES && topic == OwnTopic.VOTES) {
      phase = Phase.CLAIMING_BLOCKS;
      return Optional.of(claimIn(OwnTopic.BLOCKS));
    }
    if (phase == (topic == OwnTopic.BLOCKS ? Phase.CLAIMING_BLOCKS : Phase.CONFIRMING)) {
      phase = Phase.HELD;
    }
    return Optional.empty();
  }

  private SequencerEffect lose(SequencerClaim claim) {
    phase = Phase.LOST;
    return new SequencerEffect.Report(new SequencerAlert.Replaced(claim));
  }

  private Claim claimIn(OwnTopic topic) {
    return new Claim(topic, new SequencerClaim(rules.chain(), term, rules.process()));
  }
}
