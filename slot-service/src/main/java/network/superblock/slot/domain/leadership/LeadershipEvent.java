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

  /** An append failed or timed out. Its records may or may not be in the log. */
  record AppendFailed() implements LeadershipEvent {}

  record Ticked() implements LeadershipEvent {}
}
