package network.superblock.xtqueue.xt;

import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.queue.XtEvent;
import network.superblock.protocol.queue.XtStatus;

/** An event changed an xT's status; {@code xt} has the new one. Users see it in the timeline. */
public record XtTransition(XtEntry xt, XtEvent event, Instant at) {

  /** Names the new status, or the way in which the xT returned to an earlier one. */
  public String name() {
    if (event instanceof XtEvent.PutOff) {
      return "PUT_OFF";
    }
    if (xt.status() instanceof XtStatus.Queued) {
      return "REQUEUED";
    }
    if (event instanceof XtEvent.ReorgedOut) {
      return "REORGED";
    }
    if (event instanceof XtEvent.RolledBackTo) {
      return "ROLLED_BACK";
    }
    return XtStatusColumns.of(xt.status()).status().name();
  }

  public Optional<AbortOrRequeueReason> reason() {
    if (event instanceof XtEvent.PutOff(_, var abort)) {
      return Optional.of(
          AbortOrRequeueReason.of(abort.reason()).inBundle(abort.blamed().contains(xt.id())));
    }
    if (event instanceof XtEvent.DecidedAs(_, Decision.Abort(var reason, _))) {
      return Optional.of(AbortOrRequeueReason.of(reason));
    }
    if (event instanceof XtEvent.RolledBackTo) {
      return Optional.of(AbortOrRequeueReason.rolledBack());
    }
    return Optional.empty();
  }
}
