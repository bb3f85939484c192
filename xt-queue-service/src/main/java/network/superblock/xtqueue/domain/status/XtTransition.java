package network.superblock.xtqueue.domain.status;

import java.time.Instant;

/** A status change in an xT's user-visible timeline. {@code xt} has the new status. */
public record XtTransition(XtEntry xt, XtEvent event, Instant at) {

  /**
   * Returns the event name for the xT's history: its new status, or a name such as REQUEUED or
   * REORGED if it returned to an earlier status.
   */
  public String name() {
    if (event instanceof XtEvent.Deferred) {
      return "DEFERRED";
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
    if (event instanceof XtEvent.LostOn) {
      return "REWOUND";
    }
    return xt.status().statusName().name();
  }
}
