package network.superblock.xtqueue.postgres;

/**
 * A kind of pending work in the xT store. The leader queries Postgres only for kinds that may be
 * pending, and triggers notify it of new work.
 */
public enum StoredWork {
  /** An xT is waiting in the queue, and so may expire. */
  WAITING,
  /** An xT is eligible to be offered in a slot. */
  CANDIDATE,
  /** An offered xT has been cancelled or replaced. */
  CANCELLED,
  /** A queued xT may not join a bundle until its nonces are checked again. */
  HELD_BACK,
  /** A queued xT is past its deadline, and is not currently offered. */
  EXPIRED
}
