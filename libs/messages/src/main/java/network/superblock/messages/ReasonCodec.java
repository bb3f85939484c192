package network.superblock.messages;

import static network.superblock.messages.Scalars.chainId;
import static network.superblock.messages.Scalars.chainIds;
import static network.superblock.messages.Scalars.hash;
import static network.superblock.messages.Scalars.require;
import static network.superblock.messages.Scalars.write;
import static network.superblock.messages.Scalars.writeChains;

import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.message.Decision.AbortReason;
import network.superblock.protocol.message.VoteRefusal;

/** Converts the reasons for votes against an xT and for aborts. */
final class ReasonCodec {

  private ReasonCodec() {}

  static RollupV1.VoteRefusal toWire(VoteRefusal refusal) {
    return RollupV1.VoteRefusal.newBuilder()
        .setCause(toWire(refusal.cause()))
        .setDetail(Scalars.detail(refusal.detail()))
        .build();
  }

  static VoteRefusal fromWire(boolean present, RollupV1.VoteRefusal in) {
    require(present, "reason", "is missing");
    return new VoteRefusal(fromWire(in.getCause()), Scalars.text(in.getDetailBytes(), "detail"));
  }

  private static RollupV1.VoteRefusal.Cause toWire(VoteRefusal.Cause cause) {
    return RollupV1.VoteRefusal.Cause.valueOf(cause.name());
  }

  private static VoteRefusal.Cause fromWire(RollupV1.VoteRefusal.Cause cause) {
    return switch (cause) {
      case CAUSE_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("cause is missing or unknown");
      default -> VoteRefusal.Cause.valueOf(cause.name());
    };
  }

  static RollupV1.AbortReason toWire(AbortReason reason) {
    var out = RollupV1.AbortReason.newBuilder();
    switch (reason) {
      case AbortReason.VotedDown(var chain, var refusal) ->
          out.getVotedDownBuilder().setChainId(write(chain)).setRefusal(toWire(refusal));
      case AbortReason.MailboxMismatch(var one, var other) ->
          out.getMailboxMismatchBuilder().setOneChainId(write(one)).setOtherChainId(write(other));
      case AbortReason.TimedOut(var silent) ->
          out.getTimedOutBuilder().addAllSilentChainIds(writeChains(silent));
      case AbortReason.CutOff _ -> out.getCutOffBuilder();
      case AbortReason.LeaderChanged _ -> out.getLeaderChangedBuilder();
      case AbortReason.CandidateRejected(var chain, var candidate, var fault) ->
          out.getCandidateRejectedBuilder()
              .setChainId(write(chain))
              .setCandidate(write(candidate))
              .setFault(Scalars.detail(fault));
    }
    return out.build();
  }

  static AbortReason fromWire(boolean present, RollupV1.AbortReason in) {
    require(present, "reason", "is missing");
    return switch (in.getKindCase()) {
      case VOTED_DOWN ->
          new AbortReason.VotedDown(
              chainId(in.getVotedDown().getChainId(), "chain_id"),
              fromWire(in.getVotedDown().hasRefusal(), in.getVotedDown().getRefusal()));
      case MAILBOX_MISMATCH ->
          new AbortReason.MailboxMismatch(
              chainId(in.getMailboxMismatch().getOneChainId(), "one_chain_id"),
              chainId(in.getMailboxMismatch().getOtherChainId(), "other_chain_id"));
      case TIMED_OUT ->
          new AbortReason.TimedOut(
              chainIds(in.getTimedOut().getSilentChainIdsList(), "silent_chain_ids"));
      case CUT_OFF -> new AbortReason.CutOff();
      case LEADER_CHANGED -> new AbortReason.LeaderChanged();
      case CANDIDATE_REJECTED ->
          new AbortReason.CandidateRejected(
              chainId(in.getCandidateRejected().getChainId(), "chain_id"),
              hash(in.getCandidateRejected().getCandidate(), "candidate"),
              Scalars.text(in.getCandidateRejected().getFaultBytes(), "fault"));
      case KIND_NOT_SET -> throw new IllegalArgumentException("reason is of no known kind");
    };
  }
}
