package network.superblock.blockstore.postgres;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.block.ChainInput.CandidateSent;
import network.superblock.protocol.block.XtRun;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.SlotRecord.StartSc;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table {@code run}.
 *
 * @param verdict carries only the digests of the xT's messages
 */
record RunRow(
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

  static RunRow of(ChainId chain, InstanceId instance, XtRun run) {
    var candidate =
        switch (run) {
          case XtRun.VotedOn voted -> voted.candidate();
          case XtRun.Committed committed -> committed.candidate();
          case XtRun.Started _, XtRun.Inherited _ -> null;
        };
    var digests =
        switch (run) {
          case XtRun.VotedOn voted -> voted.candidate().digests();
          case XtRun.Owed owed -> owed.digests();
          case XtRun.Started _ -> null;
        };
    return new RunRow(
        chain,
        instance.slot(),
        instance.sequence(),
        new StartSc(instance, run.xt(), run.xt().id()),
        run instanceof XtRun.Started started ? started.released().value() : 0,
        run instanceof XtRun.Owed,
        candidate == null ? null : candidate.sent().candidate(),
        candidate == null ? null : candidate.sent().term(),
        candidate == null ? null : candidate.sent().at(),
        digests == null
            ? null
            : new CandidateAccepted(
                chain, instance, new VoteNumber(1), Hash32.ZERO, digests, CheckedBy.EVIDENCE));
  }

  XtRun run() {
    var xt = start.xt();
    if (verdict == null) return new XtRun.Started(xt, new VoteNumber(released));
    if (candidate == null) return new XtRun.Inherited(xt, verdict.digests());
    var sent =
        new CandidateSent(requireNonNull(candidateTerm), candidate, requireNonNull(candidateAt));
    var voted = new XtRun.Candidate(sent, verdict.digests());
    return committed ? new XtRun.Committed(xt, voted) : new XtRun.VotedOn(xt, voted);
  }
}
