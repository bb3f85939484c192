package network.superblock.protocol.leadership;

import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;

/**
 * Fences deposed leaders on the slot topic. The first claim of a term wins, and records from any
 * other writer are dropped. All consumers filter in offset order, so they agree on which records
 * are valid. See docs/spec/log.md, "Leadership and the log".
 */
public sealed interface LeaderFilter {

  /** No leadership claim has been read yet. */
  record Leaderless() implements LeaderFilter {}

  /** The current leader: the replica that first claimed the highest leadership term so far. */
  record LedBy(Leader leader) implements LeaderFilter {}

  static LeaderFilter atStart() {
    return new Leaderless();
  }

  /** Returns a slot topic filter that starts with {@code leader} as the current leader. */
  static LeaderFilter after(Leader leader) {
    return new LedBy(leader);
  }

  /**
   * Filters one slot topic record, and returns the result with the filter's next state. Accepts the
   * current leader's records and a claim that wins the leadership, and drops all others.
   */
  default Reading read(Leader writer, SlotRecord record) {
    return switch (record) {
      case LeaderClaim claim -> wins(writer, claim) ? accept(writer, claim) : drop();
      case SlotRecord.InSlot inSlot -> isLedBy(writer) ? accept(writer, inSlot) : drop();
    };
  }

  private boolean wins(Leader writer, LeaderClaim claim) {
    if (!writer.equals(new Leader(claim.term(), claim.leader()))) {
      return false;
    }
    return switch (this) {
      case Leaderless _ -> true;
      // The current leader repeats its leadership claim before each slot; accept that too.
      case LedBy(var leader) -> claim.term().compareTo(leader.term()) > 0 || writer.equals(leader);
    };
  }

  private boolean isLedBy(Leader writer) {
    return switch (this) {
      case Leaderless _ -> false;
      case LedBy(var leader) -> leader.equals(writer);
    };
  }

  private static Reading accept(Leader writer, SlotRecord record) {
    return new Reading.Accepted(new LedBy(writer), record);
  }

  private Reading drop() {
    return new Reading.Dropped(this);
  }

  /** Whether a slot topic record is accepted as the current leader's, or dropped. */
  sealed interface Reading {

    LeaderFilter next();

    record Accepted(LeaderFilter next, SlotRecord record) implements Reading {}

    /** The slot topic record is dropped, because its writer is not the current leader. */
    record Dropped(LeaderFilter next) implements Reading {}
  }
}
