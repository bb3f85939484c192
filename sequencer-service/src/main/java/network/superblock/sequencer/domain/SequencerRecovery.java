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
 * Rebuilds from the topics what earlier processes knew, claims the rollup, and starts restoring the
 * blocks that the client has lost. Afterwards it only watches for a higher claim. See
 * docs/spec/recovery.md, "After a restart" and "One process a rollup".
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

  /** Writes what it reads into {@code blocks} and {@code outstanding}. */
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

  /** Says whether the claim is still open. Until it is won, the log's records are only history. */
  boolean isReading() {
    return !election.isHeld() && !election.isLost();
  }

  /** Says whether another process has become the rollup's sequencer. */
  boolean isReplaced() {
    return election.isLost();
  }

  /**
   * Says whether another process may have cast a vote that this one has not read. Readers refuse
   * the claim of a rollup that no slot names, so nothing waits for such a claim.
   */
  boolean awaitsClaim() {
    return (isReading() || election.isDoubted())
        && opening.flatMap(slot -> slot.headOf(chain)).isPresent();
  }

  /** Says whether the log that was read shows an open instance or an outstanding xT. */
  boolean mayOweXts() {
    return !outstanding.ids().isEmpty()
        || opening.flatMap(slot -> votes.running(slot.slot())).isPresent();
  }

  /** Returns the term under which this process writes. */
  Term term() {
    return election.term();
  }

  /** Notes an opening, before or after the claim, and repeats a claim that has no answer. */
  void open(SlotOpening slot) {
    opening = Optional.of(slot);
    if (slot.headOf(chain).isPresent()) {
      election.repeat().ifPresent(effects);
    }
  }

  /** Notes a record of the log. Call it only while {@link #isReading()}. */
  void read(SlotRecord record) {
    switch (record) {
      case Opens r -> {
        outstanding.read(r.opening());
        votes.open(r.slot());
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
      case LeaderClaim _, StartSc _, VoteReleased _, XtsOverdue _, SlotClosed _ -> {}
    }
  }

  /** Notes a vote or block of an earlier process. After the claim, such records are our own. */
  void read(OwnRecordRead own) {
    if (!isReading()) {
      return;
    }
    election.note(own.term());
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

  /** Takes any process's claim. Returns the event once, when this process has won. */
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

  /** Claims the rollup or confirms a doubted claim, if needed. The topics must be read. */
  void claim(Instant now) {
    election.claim(now).ifPresent(effects);
  }

  /** Notes that another process may have led the rollup since our claim. */
  void doubtClaim() {
    election.doubt();
  }
}
