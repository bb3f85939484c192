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
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;

/** Selects and formats the messages worth showing to a human observer. Not thread-safe. */
public final class MessageNarrator {

  private final Set<Term> terms = new HashSet<>();

  /** Formats a protocol message as one line, or returns empty if it is too routine to show. */
  public Optional<String> describe(ProtocolMessage message) {
    return isNotable(message) ? Optional.of(MessageText.of(message)) : Optional.empty();
  }

  /** Returns false for routine messages, such as repeated leader claims and blocks without xTs. */
  private boolean isNotable(ProtocolMessage message) {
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
          XtCancellation _ ->
          false;
      default -> true;
    };
  }
}
