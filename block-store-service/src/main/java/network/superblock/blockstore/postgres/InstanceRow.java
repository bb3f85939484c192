package network.superblock.blockstore.postgres;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import network.superblock.blockstore.domain.BundleProgress;
import network.superblock.blockstore.domain.ChainInput.CandidateSent;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.SlotRecord.StartSc;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table {@code instance}: the progress of one bundle's two-phase commit on one rollup.
 *
 * @param verdict not a real verdict, but a container for the hashes of the bundle's mailbox
 *     messages. If a rewind has dropped the bundle's block, it also holds that block's hash
 */
record InstanceRow(
    ChainId chainId,
    Slot slot,
    SequenceNumber sequence,
    StartSc start,
    int released,
    boolean committed,
    @Nullable CandidateBlock candidate,
    @Nullable Term candidateTerm,
    @Nullable Instant candidateAt,
    @Nullable CandidateAccepted verdict) {

  static InstanceRow of(ChainId chain, InstanceId instance, BundleProgress progress) {
    var candidate =
        switch (progress) {
          case BundleProgress.VotedOn voted -> voted.candidate();
          case BundleProgress.Committed committed -> committed.candidate();
          case BundleProgress.Started _, BundleProgress.Inherited _, BundleProgress.Lost _ -> null;
        };
    var digests =
        switch (progress) {
          case BundleProgress.VotedOn voted -> voted.candidate().digests();
          case BundleProgress.Owed owed -> owed.digests();
          case BundleProgress.Started _ -> null;
        };
    return new InstanceRow(
        chain,
        instance.slot(),
        instance.sequence(),
        new StartSc(instance, progress.bundle()),
        progress instanceof BundleProgress.Started started ? started.released().value() : 0,
        progress instanceof BundleProgress.Owed,
        candidate == null ? null : candidate.sent().candidate(),
        candidate == null ? null : candidate.sent().term(),
        candidate == null ? null : candidate.sent().at(),
        digests == null
            ? null
            : new CandidateAccepted(
                chain,
                instance,
                new VoteNumber(1),
                progress instanceof BundleProgress.Lost lost ? lost.ranIn() : Hash32.ZERO,
                digests,
                CheckedBy.EVIDENCE));
  }

  BundleProgress progress() {
    var bundle = start.bundle();
    if (verdict == null) {
      return new BundleProgress.Started(bundle, new VoteNumber(released));
    }
    if (candidate == null) {
      return verdict.hash().equals(Hash32.ZERO)
          ? new BundleProgress.Inherited(bundle, verdict.digests())
          : new BundleProgress.Lost(bundle, verdict.digests(), verdict.hash());
    }
    var sent =
        new CandidateSent(requireNonNull(candidateTerm), candidate, requireNonNull(candidateAt));
    var voted = new BundleProgress.Candidate(sent, verdict.digests());
    return committed
        ? new BundleProgress.Committed(bundle, voted)
        : new BundleProgress.VotedOn(bundle, voted);
  }
}
