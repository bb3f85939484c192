package network.superblock.sequencer.domain.termination;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.termination.PartnerStatement;

/** An instance with one partner, and what this process has read and said in it. */
final class PairInstance {

  /** How the instance has ended for this process. */
  enum End {
    /** It has not. */
    OPEN,
    /** The process has acted on a pre-commit that it has read itself. */
    PRE_COMMITTED,
    /** The process has acted on a pre-commit that its partner has shown it. */
    COMMITTED_BY_PARTNER,
    /** The process has gone on without the bundle, on its partner's word. */
    ABORTED_BY_PARTNER
  }

  final InstanceId id;
  final Hash32 bundle;
  final ChainId partner;

  /** The leader's signature of the start; empty if the process has read only the pre-commit. */
  final Bytes startSignature;

  End end = End.OPEN;
  boolean isDecided;
  boolean hasVoted;
  boolean hasAcked;
  Optional<PreCommit> preCommit = Optional.empty();

  /** Whether the leader has written a pre-commit since this process last responded to one. */
  boolean owesResponse;

  /** Since when the withdrawal of the open vote has had no response. */
  Optional<Instant> withdrawnAt = Optional.empty();

  /** Until when a process that has promised waits for its partner before it acks. */
  Optional<Instant> promiseBindsUntil = Optional.empty();

  Instant nextCallAt = Instant.MIN;

  PairInstance(
      InstanceId id, Hash32 bundle, SortedSet<ChainId> chains, ChainId own, Bytes startSignature) {
    this.id = id;
    this.bundle = bundle;
    this.partner = chains.first().equals(own) ? chains.last() : chains.first();
    this.startSignature = startSignature;
  }

  boolean hasPromised() {
    return promiseBindsUntil.isPresent();
  }

  /** Returns whether the partner says something about exactly this instance. */
  boolean isSubjectOf(PartnerStatement word) {
    return word.instance().equals(id)
        && word.bundle().equals(bundle)
        && word.from().equals(partner);
  }
}
