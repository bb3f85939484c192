package network.superblock.protocol.leadership;

import network.superblock.protocol.message.SlotRecord.LeaderClaim;

/** An event that can change a replica's role. */
public sealed interface LeadershipEvent {

  record LeaderHeard() implements LeadershipEvent {}

  /** A valid claim was read: the first of a new term, or the leader's heartbeat. */
  record ClaimRead(LeaderClaim claim) implements LeadershipEvent {}

  /** This replica's records were acknowledged. */
  record Written() implements LeadershipEvent {}

  /** An append failed or timed out. Its records may or may not be in the log. */
  record AppendFailed() implements LeadershipEvent {}

  record Ticked() implements LeadershipEvent {}
}
