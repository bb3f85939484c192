package network.superblock.protocol.queue;

/** The names of an xT's statuses, in the API and in the tables. */
public enum StatusName {
  QUEUED,
  WITHDRAWING,
  STARTED,
  COMMITTED,
  INCLUDED,
  SETTLED,
  PUBLISHED,
  FINALIZED,
  BROKEN,
  ABORTED,
  EXPIRED,
  WITHDRAWN,
  REPLACED;

  public static StatusName of(XtStatus status) {
    return switch (status) {
      case XtStatus.Queued _ -> QUEUED;
      case XtStatus.Withdrawing _ -> WITHDRAWING;
      case XtStatus.Started _ -> STARTED;
      case XtStatus.Committed _ -> COMMITTED;
      case XtStatus.Included _ -> INCLUDED;
      case XtStatus.Settled _ -> SETTLED;
      case XtStatus.Published _ -> PUBLISHED;
      case XtStatus.Finalized _ -> FINALIZED;
      case XtStatus.Broken _ -> BROKEN;
      case XtStatus.Aborted _ -> ABORTED;
      case XtStatus.Expired _ -> EXPIRED;
      case XtStatus.Withdrawn _ -> WITHDRAWN;
      case XtStatus.Replaced _ -> REPLACED;
    };
  }
}
