package network.superblock.sequencer.domain;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerEvent.Recovered;
import network.superblock.sequencer.domain.api.SequencerInput.ClaimRead;
import network.superblock.sequencer.domain.api.SequencerInput.OwnRecordRead;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.api.SequencerSignatures;
import network.superblock.sequencer.domain.chain.OutstandingXts;
import network.superblock.sequencer.domain.chain.RollupBlocks;
import network.superblock.sequencer.domain.voting.EarlierVotes;

/**
 * Rebuilds the state of earlier processes from the topics, claims the sequencer role, and starts
 * restoring blocks that the execution client has lost. Afterwards it only watches for a claim with
 * a higher term. See docs/spec/recovery.md, "After a restart" and "One process a rollup".
 */
final class SequencerRecovery {

  private final ChainId chain;
  private final SequencerSignatures signatures;
  private final RollupBlocks blocks;
  private final OutstandingXts outstanding;
  private final Consumer<SequencerEffect> effects;
  private final SequencerElection election;
  private final EarlierVotes votes = new EarlierVotes();
  private Optional<SlotOpening> opening = Optional.empty();

  SequencerRecovery(
      SequencerRules rules,
      RollupBlocks blocks,
      OutstandingXts outstanding,
      Consumer<SequencerEffect> effects) {
    this.chain = rules.chain();
    this.signatures = rules.signatures();
    this.blocks = blocks;
    this.outstanding = outstanding;
    this.effects = effects;
    this.election = new SequencerElection(rules);
  }

  /**
   * Returns whether this process has neither won nor lost the sequencer election. Until then, it
   * only replays Kafka records.
   */
  boolean isReading() {
    return !election.isHeld() && !election.isLost();
  }

  /** Returns whether another process has become the rollup's sequencer. */
  boolean isReplaced() {
    return election.isLost();
  }

  /**
   * Returns whether this process has yet to confirm through Kafka that it is the rollup's
   * sequencer. Until then, it may have missed another process's vote. Always false while the rollup
   * is not a member of the network.
   */
  boolean awaitsClaim() {
    return (isReading() || election.isDoubted())
        && opening.flatMap(slot -> slot.headOf(chain)).isPresent();
  }

  /** Returns whether Kafka shows an undecided bundle, or a committed xT in no accepted block. */
  boolean mayOweXts() {
    return !outstanding.ids().isEmpty()
        || opening.flatMap(slot -> votes.running(slot.slot())).isPresent();
  }

  /** Returns the sequencer election term with which this process tags its Kafka records. */
  Term term() {
    return election.term();
  }

  /** Records the start of a slot, and resends a pending claim to the sequencer role. */
  void open(SlotOpening slot) {
    opening = Optional.of(slot);
    if (slot.headOf(chain).isPresent()) {
      election.repeat().ifPresent(effects);
    }
  }

  /** Replays a record of the slot topic. Call only during startup recovery. */
  void read(SlotRecord record) {
    switch (record) {
      case Opens r -> {
        outstanding.read(r.opening());
        votes.open(r.slot(), r.opening().ledger().undecidedOn(chain));
      }
      case StartSc r when outstanding.startsHere(r) ->
          votes.start(r.instance(), r.bundle().firstId());
      case Decided r -> {
        votes.decide(r.instance());
        if (outstanding.commitsHere(r)) {
          outstanding.read(r);
        }
      }
      case RequestSeal r -> outstanding.seal(r.slot());
      case LeaderClaim _,
          StartSc _,
          SlotRecord.PreCommit _,
          VoteReleased _,
          XtsOverdue _,
          SlotClosed _ -> {}
    }
  }

  /** Replays a previous sequencer process's vote or block. Does nothing after startup recovery. */
  void read(OwnRecordRead own) {
    if (!isReading()) {
      return;
    }
    election.observeTerm(own.term());
    switch (own.message()) {
      case Vote vote -> {
        votes.start(vote.instance(), vote.xt());
        votes.vote(vote.instance(), vote.number());
      }
      case VoteWithdrawn withdrawal -> votes.vote(withdrawal.instance(), withdrawal.number());
      case CandidateBlock candidate -> blocks.votedWith(candidate);
      case L2Block block when election.countsBlocksOf(own.term()) -> blocks.inherit(block);
      default -> {}
    }
  }

  /**
   * Handles a claim to the sequencer role read from Kafka. Returns an event only when this process
   * wins the election.
   */
  Optional<Recovered> read(ClaimRead claim, Instant now) {
    var wasReading = isReading();
    election.read(claim, now).ifPresent(effects);
    if (!wasReading || !election.isHeld()) {
      return Optional.empty();
    }
    opening
        .map(slot -> slot.ledger().rollups().get(chain))
        .map(RollupLedger::head)
        .filter(head -> signatures.isHeadOf(chain, head.ref(), head.signature()))
        .ifPresent(head -> blocks.outbox().history().countFrom(head.signature()));
    opening.flatMap(slot -> slot.headOf(chain)).ifPresent(blocks::join);
    return Optional.of(new Recovered(opening, opening.flatMap(slot -> votes.running(slot.slot()))));
  }

  /** Claims or reconfirms the sequencer role if needed. Call after replaying the topics. */
  void claim(Instant now) {
    election.claim(now).ifPresent(effects);
  }

  /** Records that another process may have taken over the sequencer role. */
  void doubtClaim() {
    election.doubt();
  }
}
