package network.superblock.protocol.queue;

import java.util.List;

/** The names of an xT's statuses, in the API and in the tables. */
public enum StatusName {
  QUEUED,
  CANCELLING,
  STARTED,
  COMMITTED,
  INCLUDED,
  SETTLED,
  PUBLISHED,
  FINALIZED,
  BROKEN,
  ABORTED,
  EXPIRED,
  CANCELLED,
  REPLACED;

  /** Returns whether the xT status is terminal, barring a settlement rollback. */
  public boolean hasEnded() {
    return switch (this) {
      case FINALIZED, BROKEN, ABORTED, EXPIRED, CANCELLED, REPLACED -> true;
      case QUEUED, CANCELLING, STARTED, COMMITTED, INCLUDED, SETTLED, PUBLISHED -> false;
    };
  }

  /** Returns whether the xT was committed, which makes its transactions public. */
  public boolean wasCommitted() {
    return switch (this) {
      case COMMITTED, INCLUDED, SETTLED, PUBLISHED, FINALIZED, BROKEN -> true;
      case QUEUED, CANCELLING, STARTED, ABORTED, EXPIRED, CANCELLED, REPLACED -> false;
    };
  }

  /**
   * Returns whether this xT status is {@code goal}, or a later stage of the successful path from
   * QUEUED to FINALIZED.
   */
  public boolean hasReached(StatusName goal) {
    var way = List.of(QUEUED, STARTED, COMMITTED, INCLUDED, SETTLED, PUBLISHED, FINALIZED);
    return this == goal || (way.contains(goal) && way.indexOf(this) > way.indexOf(goal));
  }
}
