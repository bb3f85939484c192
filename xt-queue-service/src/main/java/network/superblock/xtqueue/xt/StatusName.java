package network.superblock.xtqueue.xt;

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
  ABORTED,
  EXHAUSTED,
  EXPIRED,
  WITHDRAWN
}
