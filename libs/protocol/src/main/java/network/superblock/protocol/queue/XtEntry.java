package network.superblock.protocol.queue;

import java.util.Optional;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;

/**
 * One xT as the queue keeps it, without its transactions.
 *
 * @param seq the key of its row
 * @param offeredIn the slot for which it is offered; empty once that slot has decided it or is over
 */
public record XtEntry(
    long seq,
    XtId id,
    XtLifecycle.XtConstraints constraints,
    XtStatus status,
    Optional<Slot> offeredIn) {

  /** Says whether it takes up a place in the queue. */
  public boolean isWaiting() {
    return status instanceof XtStatus.Queued || status instanceof XtStatus.Withdrawing;
  }

  /** Returns the instance in which it runs or was committed. */
  public Optional<InstanceId> instance() {
    if (status instanceof XtStatus.Started started) {
      return Optional.of(started.instance());
    }
    return status instanceof XtStatus.Final committed
        ? Optional.of(committed.blocks().instance())
        : Optional.empty();
  }

  public XtEntry with(XtStatus next) {
    return new XtEntry(seq, id, constraints, next, offeredIn);
  }

  public XtEntry notOffered() {
    return new XtEntry(seq, id, constraints, status, Optional.empty());
  }
}
