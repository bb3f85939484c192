package network.superblock.cli.kafka;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.XtWithdrawal;

/** Chooses the messages that are news to a person who watches the network. Not thread-safe. */
public final class Narration {

  private final Set<Term> terms = new HashSet<>();

  /** Returns the line for a message; empty for those that would tell nothing new. */
  public Optional<String> tell(ProtocolMessage message) {
    return isNews(message) ? Optional.of(MessageText.of(message)) : Optional.empty();
  }

  /** Skips routine messages, such as repeated claims, offers and blocks without xTs. */
  private boolean isNews(ProtocolMessage message) {
    return switch (message) {
      case LeaderClaim claim -> terms.add(claim.term());
      case BlockVerdict.Accepted block -> !block.xts().isEmpty();
      case L2Block _,
          CandidateBlock _,
          BlockVerdict.CandidateAccepted _,
          BlockRequest _,
          PreconfirmationRecord _,
          XtOffer _,
          XtRequest _,
          XtWithdrawal _ ->
          false;
      default -> true;
    };
  }
}
