package network.superblock.xtqueue.domain.status;

import java.util.Optional;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;

/**
 * One xT as the queue keeps it, without its transactions.
 *
 * @param seq the key of its row
 * @param offeredIn the slot for which it is offered; empty once that slot has decided it or is over
 * @param isReplaced whether another xT has taken one of its nonces
 */
public record XtEntry(
    long seq,
    XtId id,
    XtLifecycle.XtConstraints constraints,
    XtStatus status,
    Optional<Slot> offeredIn,
    boolean isReplaced) {

  /** Returns whether the xT counts against the queue's capacity. */
  public boolean isWaiting() {
    return status instanceof XtStatus.Queued || status instanceof XtStatus.Cancelling;
  }

  /**
   * Returns whether the xT is aborted, expired, cancelled or replaced. This includes an xT that the
   * publisher may still start because it was offered earlier.
   */
  public boolean isLeaving() {
    return !(status instanceof XtStatus.Queued
        || status instanceof XtStatus.Started
        || status instanceof XtStatus.Final);
  }

  /** Returns the two-phase commit instance in which the xT is running or was committed. */
  public Optional<InstanceId> instance() {
    if (status instanceof XtStatus.Started started) {
      return Optional.of(started.instance());
    }
    return status instanceof XtStatus.Final committed
        ? Optional.of(committed.blocks().instance())
        : Optional.empty();
  }

  /** Returns the xT with a new status. If another xT replaced it, CANCELLED becomes REPLACED. */
  public XtEntry with(XtStatus next) {
    var named = isReplaced && next instanceof XtStatus.Cancelled ? new XtStatus.Replaced() : next;
    return new XtEntry(seq, id, constraints, named, offeredIn, isReplaced);
  }

  XtEntry notOffered() {
    return new XtEntry(seq, id, constraints, status, Optional.empty(), isReplaced);
  }
}
