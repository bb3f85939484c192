package network.superblock.protocol.message.partner;

import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.termination.PartnerStatement;

/** A partner's response to a {@link TerminationRequest}. */
public sealed interface TerminationResponse {

  /** The partner has acted on this pre-commit, which the leader has signed. */
  record Commit(PartnerStatement word, SlotRecord.PreCommit record)
      implements TerminationResponse {}

  /** The partner has pre-aborted the instance, or has read that it has aborted. */
  record Abort(PartnerStatement word) implements TerminationResponse {}

  /** The partner cannot tell, or not yet. */
  record Unknown() implements TerminationResponse {}
}
