package network.superblock.slot.domain.leadership;

import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;

/** An event that can change a replica's role. */
public sealed interface LeadershipEvent {

  record LeaderRecordRead() implements LeadershipEvent {}

  /** A heartbeat was read. It may come from a leader that was deposed. */
  record HeartbeatRead(Term term) implements LeadershipEvent {}

  /** A winning leadership claim was read from the slot log. */
  record ClaimRead(LeaderClaim claim) implements LeadershipEvent {}

  /** Kafka acknowledged this replica's records. */
  record Written() implements LeadershipEvent {}

  /** A write to the slot topic failed or timed out. Kafka may still have stored it. */
  record AppendFailed() implements LeadershipEvent {}

  record Ticked() implements LeadershipEvent {}
}
