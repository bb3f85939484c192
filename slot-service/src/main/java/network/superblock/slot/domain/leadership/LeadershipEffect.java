package network.superblock.slot.domain.leadership;

import network.superblock.protocol.message.SlotRecord.LeaderClaim;

/** An action that the leader election requests from a replica. */
public sealed interface LeadershipEffect {

  /** Appends a leadership claim for a new term to the slot log. */
  record AppendClaim(LeaderClaim claim) implements LeadershipEffect {}

  /** Sends a heartbeat to show the other replicas that this leader is alive. */
  record WriteHeartbeat(LeaderClaim claim) implements LeadershipEffect {}

  /** Takes over as leader, from the slot topic's state at the time this replica was elected. */
  record BecomeLeader() implements LeadershipEffect {}

  /** The replica must stop leading, and drop any state that it has not read back from Kafka. */
  record StepDown() implements LeadershipEffect {}
}
