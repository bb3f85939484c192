package network.superblock.slot.domain.leadership;

import network.superblock.protocol.message.SlotRecord.LeaderClaim;

/** An action that the leader election requests from a replica. */
public sealed interface LeadershipEffect {

  /** Appends a leadership claim for a new term to the slot log. */
  record AppendClaim(LeaderClaim claim) implements LeadershipEffect {}

  /** Sends a heartbeat to show the other replicas that this leader is alive. */
  record WriteHeartbeat(LeaderClaim claim) implements LeadershipEffect {}

  /** Takes over as leader, resuming from the slot log's state at the winning claim. */
  record BecomeLeader() implements LeadershipEffect {}

  /** Steps down and stops writing. Only records read back from the log count as written. */
  record StepDown() implements LeadershipEffect {}
}
