package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.chainId;
import static network.superblock.messages.codec.Scalars.chainIds;
import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.require;
import static network.superblock.messages.codec.Scalars.write;
import static network.superblock.messages.codec.Scalars.writeChains;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.LegTransaction;

/** Converts the reasons for abort votes and abort decisions to and from protobuf. */
final class ReasonCodec {

  private ReasonCodec() {}

  static RollupV1.VoteRefusal toWire(VoteRefusal refusal) {
    var out =
        RollupV1.VoteRefusal.newBuilder()
            .setCause(toWire(refusal.cause()))
            .setDetail(refusal.detail())
            .setRevertData(write(refusal.revertData()))
            .setMissingTip(toWire(refusal.missingTip()));
    refusal.transaction().map(ReasonCodec::toWire).ifPresent(out::setTransaction);
    refusal.missingMessage().map(ReasonCodec::toWire).ifPresent(out::setMissingMessage);
    return out.build();
  }

  static VoteRefusal fromWire(boolean present, RollupV1.VoteRefusal in) {
    require(present, "reason", "is missing");
    return new VoteRefusal(
        fromWire(in.getCause()),
        Scalars.text(in.getDetailBytes(), "detail"),
        in.hasTransaction() ? Optional.of(fromWire(in.getTransaction())) : Optional.empty(),
        bounded(in.getRevertData(), VoteRefusal.MAX_REVERT_DATA, "revert_data"),
        in.hasMissingMessage() ? Optional.of(fromWire(in.getMissingMessage())) : Optional.empty(),
        missingTip(in.getMissingTip()));
  }

  private static RollupV1.VoteRefusal.LegTransaction toWire(LegTransaction transaction) {
    return RollupV1.VoteRefusal.LegTransaction.newBuilder()
        .setIndex(transaction.index())
        .setHash(write(transaction.hash()))
        .build();
  }

  private static LegTransaction fromWire(RollupV1.VoteRefusal.LegTransaction in) {
    return new LegTransaction(in.getIndex(), hash(in.getHash(), "hash"));
  }

  private static RollupV1.VoteRefusal.MissingMessage toWire(MailboxHeader header) {
    return RollupV1.VoteRefusal.MissingMessage.newBuilder()
        .setSourceChain(write(header.source()))
        .setDestinationChain(write(header.destination()))
        .setSender(write(header.sender()))
        .setReceiver(write(header.receiver()))
        .setSessionId(write(header.session()))
        .setLabel(write(header.label()))
        .build();
  }

  private static MailboxHeader fromWire(RollupV1.VoteRefusal.MissingMessage in) {
    return new MailboxHeader(
        chainId(in.getSourceChain(), "source_chain"),
        chainId(in.getDestinationChain(), "destination_chain"),
        Scalars.address(in.getSender(), "sender"),
        Scalars.address(in.getReceiver(), "receiver"),
        hash(in.getSessionId(), "session_id"),
        bounded(in.getLabel(), VoteRefusal.MAX_LABEL, "label"));
  }

  private static ByteString toWire(Wei amount) {
    var signed = amount.amount().toByteArray();
    return ByteString.copyFrom(signed).substring(signed[0] == 0 ? 1 : 0);
  }

  private static Wei missingTip(ByteString in) {
    require(in.isEmpty() || in.byteAt(0) != 0, "missing_tip", "has a leading zero");
    return new Wei(new BigInteger(1, bounded(in, 32, "missing_tip").toArray()));
  }

  private static Bytes bounded(ByteString value, int max, String field) {
    require(value.size() <= max, field, "is longer than " + max + " bytes");
    return Scalars.bytes(value);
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
      case AbortReason.RootsDiffer(var one, var other) ->
          out.getRootsDifferBuilder().setOneChainId(write(one)).setOtherChainId(write(other));
      case AbortReason.TimedOut(var unresponsive) ->
          out.getTimedOutBuilder().addAllUnresponsiveChainIds(writeChains(unresponsive));
      case AbortReason.CutOff _ -> out.getCutOffBuilder();
      case AbortReason.LeaderChanged _ -> out.getLeaderChangedBuilder();
      case AbortReason.CandidateRejected(var chain, var candidate, var fault) ->
          out.getCandidateRejectedBuilder()
              .setChainId(write(chain))
              .setCandidate(write(candidate))
              .setFault(UntrustedText.clean(fault));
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
      case ROOTS_DIFFER ->
          new AbortReason.RootsDiffer(
              chainId(in.getRootsDiffer().getOneChainId(), "one_chain_id"),
              chainId(in.getRootsDiffer().getOtherChainId(), "other_chain_id"));
      case TIMED_OUT ->
          new AbortReason.TimedOut(
              chainIds(in.getTimedOut().getUnresponsiveChainIdsList(), "unresponsive_chain_ids"));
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
