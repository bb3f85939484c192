package network.superblock.messages.envelope;

import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.MessageType;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.Verification.Fault;
import network.superblock.messages.envelope.Verification.Refused;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;

/** Checks that a sender does not impersonate another role, chain, replica or leadership term. */
final class SenderAuthorization {

  private SenderAuthorization() {}

  /** Refuses a message type that this sender may not write to the topic. */
  static Optional<Refused> checkTopic(Topic topic, Term term, Sender sender, MessageType type) {
    if (!topic.admits(sender.role(), type)) {
      var detail = sender + " may not write " + type.wireName() + " to " + topic.topicName();
      return Optional.of(new Refused(Fault.NOT_ALLOWED_HERE, detail));
    }
    if (term.equals(EnvelopeSigner.NO_TERM) ? topic == Topic.SLOT : !topic.hasTerms()) {
      var detail = "term " + term + " on " + topic.topicName();
      return Optional.of(new Refused(Fault.NOT_ALLOWED_HERE, detail));
    }
    return Optional.empty();
  }

  /** Rejects a message that names a chain, replica or term other than its sender's. */
  static Optional<Refused> checkContent(Term term, Sender sender, ProtocolMessage message) {
    return switch (sender) {
      case Sender.Sequencer(var own) ->
          message instanceof SequencerClaim claim && !claim.term().equals(term)
              ? Optional.of(
                  impersonation(sender + " of term " + term + " claims term " + claim.term()))
              : claimedChain(message)
                  .filter(chain -> !chain.equals(own))
                  .map(chain -> impersonation(sender + " speaks for chain " + chain));
      case Sender.Publisher publisher ->
          message instanceof LeaderClaim claim && !isOwn(claim, publisher, term)
              ? Optional.of(
                  impersonation(
                      sender
                          + " of term "
                          + term
                          + " claims term "
                          + claim.term()
                          + " for "
                          + claim.leader()))
              : Optional.empty();
    };
  }

  private static Refused impersonation(String detail) {
    return new Refused(Fault.IMPERSONATION, detail);
  }

  private static boolean isOwn(LeaderClaim claim, Sender.Publisher publisher, Term term) {
    return claim.leader().equals(publisher.name()) && claim.term().equals(term);
  }

  private static Optional<ChainId> claimedChain(ProtocolMessage message) {
    return switch (message) {
      case Vote m -> Optional.of(m.from());
      case VoteWithdrawn m -> Optional.of(m.from());
      case PreCommitResponse m -> Optional.of(m.from());
      case L2Block m -> Optional.of(m.chain());
      case CandidateBlock m -> Optional.of(m.block().chain());
      case RewindReport m -> Optional.of(m.chain());
      case FinalityReport m -> Optional.of(m.chain());
      case BlockRequest m -> Optional.of(m.chain());
      case SequencerClaim m -> Optional.of(m.chain());
      case PreconfirmationRecord m -> Optional.of(m.chain());

      case XtRequest _,
          SlotRecord _,
          BlockVerdict _,
          XtOffer _,
          XtCancellation _,
          SuperblockStatus _,
          SettlementEvent _ ->
          Optional.empty();
    };
  }
}
