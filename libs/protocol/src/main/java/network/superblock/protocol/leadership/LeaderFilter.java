package network.superblock.protocol.leadership;

import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;

/**
 * Decides which records of the slot topic count. The first claim of a term wins, and records of any
 * other writer are dropped. Every reader filters every record in offset order, so all agree on
 * which records of a deposed leader count. See docs/spec/log.md, "Leadership and the log".
 */
public sealed interface LeaderFilter {

  /** No claim was read yet. */
  record Leaderless() implements LeaderFilter {}

  /** This leader made the last winning claim. */
  record LedBy(Leader leader) implements LeaderFilter {}

  static LeaderFilter atStart() {
    return new Leaderless();
  }

  /** Returns the filter for a reader that resumes after an accepted record of {@code leader}. */
  static LeaderFilter after(Leader leader) {
    return new LedBy(leader);
  }

  /** Whether {@code record} counts, and the filter for the record after it. */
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
      // The leader repeats its claim before each slot.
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

  /** Says whether the filter accepted a record. */
  sealed interface Reading {

    LeaderFilter next();

    record Accepted(LeaderFilter next, SlotRecord record) implements Reading {}

    /** The current leader did not write the record. */
    record Dropped(LeaderFilter next) implements Reading {}
  }
}
