package network.superblock.slot.domain.leadership;

import network.superblock.protocol.message.SlotRecord.LeaderClaim;

/** What a replica must do next. */
public sealed interface LeadershipEffect {

  /** Append the claim of a new term to the log. */
  record AppendClaim(LeaderClaim claim) implements LeadershipEffect {}

  /** Show the other replicas that this leader is alive. */
  record WriteHeartbeat(LeaderClaim claim) implements LeadershipEffect {}

  /** Continue the slot from the state of the log at the claim. */
  record BecomeLeader() implements LeadershipEffect {}

  /** Stop writing. Records that were not read back from the log do not count. */
  record StepDown() implements LeadershipEffect {}
}
